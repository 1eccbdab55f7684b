import { list, table, type Document, type FigureBlock } from '../../src/formats/document.ts';

/** Texts that are markup in some format, each with what a reader must see if that differs. */
export const HOSTILE_TEXTS: readonly (readonly [text: string, shown?: string])[] = [
  ['*a* **b** ``c`` `d`_ e_ |f| [1]_ :ref:`g` ~~h~~'],
  ['</title></style><script>x</script><img src=x> &amp; ]]> <!-- "'],
  ['"; } body { color: red } /* \\'],
  ['![a](b.png) [c](d) [e]: f {: .g } {list bullets-0} {image1.png} $& #'],
  ['.. include:: missing.txt'],
  ['1. first'],
  ['A) second'],
  ['(i) third'],
  ['- item --force'],
  ['+ | a | b |'],
  ['> quote'],
  [':field: value'],
  ['===='],
  ['---'],
  ['\\'],
  ['ends with::'],
  ['存储与网络的概览图 🙂'],
  ['    a\u202eb\u2066\u0000\u001b\u000c c\ud800\uffff', 'ab c\ufffd\ufffd'],
  ['one\n\n.. note:: two\r\n  - three\u2028===\u0085four', 'one .. note:: two - three === four'],
];

export const FIGURE: FigureBlock = {
  type: 'figure',
  svg: '<svg xmlns="http://www.w3.org/2000/svg" width="96" height="48"><rect width="96" height="48" fill="#123456"/></svg>',
  width: 96,
  height: 48,
  description: 'A rectangle',
  caption: 'Overview',
};

/** A document with `text` in every position. */
export function documentWith(text: string): Document {
  const passages = [{ text }, { lead: text, text }];
  return {
    title: text,
    paper: 'a4',
    cover: { subtitle: text, customer: text, author: text, revision: text, date: '2026-01-31' },
    sections: [
      {
        title: text,
        blocks: [
          { type: 'heading', text },
          ...passages.map((passage) => ({ type: 'paragraph' as const, ...passage })),
          ...list(passages),
          { type: 'bar', parts: [{ label: text, value: 1, color: '#123456' }] },
          { ...FIGURE, description: text, caption: text },
          ...table(['', text], [[text, '']], text),
          ...table([text], [[text]]),
        ],
      },
    ],
  };
}

/** The paragraphs and cells that every format shows of `documentWith`, in order. */
export function textsShown(text: string): string[] {
  const cover = [text, text, `Customer: ${text}`, `Author: ${text}`, `Revision: ${text}`, 'Date: 2026-01-31'];
  const passages = [text, `${text} ${text}`];
  const body = [text, text, ...passages, ...passages, text, `Figure 1: ${text}`, `Table 1: ${text}`];
  return [...cover, 'Contents', text, ...body, text, text, text, text];
}

const ENTITIES: Record<string, string> = { lt: '<', gt: '>', quot: '"', amp: '&' };

/** The same of HTML. Inline markup other than bold, italic, links and images stays visible. */
export function textsInHtml(html: string): string[] {
  return html
    .replace(/<a class="headerlink".*?<\/a>|<!-- -->|<\/?(?:strong|em|a|img|span)\b[^>]*>/g, '')
    .replace(/<br>|<\/div>\s*<div class="line">/g, ' ')
    .split(/<\/?(?:h\d|p|ul|li|div|main|header|nav|section|fig\w+|table|caption|col\w*|t[rhd]|thead|tbody)\b[^>]*>/)
    .map((text) =>
      text
        .replace(/&(#?)(\w+);/g, (_, isCode, name) => (isCode ? String.fromCodePoint(Number(name)) : ENTITIES[name]!))
        .replace(/\s+/g, ' ')
        .trim(),
    )
    .filter((text) => text !== '');
}
