import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { strFromU8, strToU8, unzipSync } from 'fflate';
import { marked } from 'marked';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { documentWith, FIGURE, HOSTILE_TEXTS, textsInHtml, textsShown } from '#tests/support/hostileDocument.ts';
import { table, type Document } from '../document.ts';
import { measureText } from '../measureText.ts';
import { columnWidths } from './columnWidths.ts';
import { printDocument, type DocumentFormat } from './printDocument.ts';

const rasterize = async () => new Uint8Array([1]);
const print = async (document: Document, format: DocumentFormat) =>
  (await printDocument(document, format, { stem: 'design', rasterize }))[0].content;

/** The XML parts of a Word file. */
async function partsOf(document: Document): Promise<Record<string, string>> {
  const files = Object.entries(unzipSync((await print(document, 'docx')) as Uint8Array));
  return Object.fromEntries(
    files.filter(([path]) => path.endsWith('.xml')).map(([path, bytes]) => [path, strFromU8(bytes)]),
  );
}

function descendants(element: XmlElement, ...names: string[]): XmlElement[] {
  return element.children
    .filter((child) => child instanceof XmlElement)
    .flatMap((child) => (names.includes(child.name) ? [child] : descendants(child, ...names)));
}

/** The texts of the paragraphs, up to the first tab. */
function paragraphsIn(xml: string): string[] {
  const textOf = ({ name, text }: XmlElement) => ({ 'w:br': ' ', 'w:tab': '\t', 'w:pPr': '' })[name] ?? text;
  return descendants(parseXml(xml).root!, 'w:p')
    .map((one) => descendants(one, 'w:pPr', 'w:t', 'w:br', 'w:tab').map(textOf).join('').split('\t')[0]!)
    .filter((text) => text !== '');
}

describe.each(HOSTILE_TEXTS.map(([text, shown = text]) => ({ text, shown })))(
  '$shown stays text',
  ({ text, shown }) => {
    const document = documentWith(text);

    test('in HTML', async () => {
      const html = (await print(document, 'html')) as string;
      const [head = '', body = ''] = html.split(/<\/?body>/);
      expect(textsInHtml(body)).toEqual(textsShown(shown));
      expect(head.match(/<\/?\w+/g)!.join('')).toBe('<html<head<meta<meta<meta<meta<title</title<style</style</head');
      expect(head).toMatch(/@bottom-left \{ content: "(?:[\p{L}\p{N} ]|\\[\da-f]+ )+"; font/u);
    });

    test('in Markdown', async () => {
      const html = marked.parse((await print(document, 'md')) as string, { async: false });
      expect(textsInHtml(html)).toEqual(textsShown(shown));
      expect(html.match(/<img src="[^"]*"/g)).toEqual(['<img src="design-figure-1.svg"']);
    });

    test('in Word', async () => {
      const parts = await partsOf(document);
      for (const xml of Object.values(parts)) parseXml(xml);
      expect(paragraphsIn(parts['word/document.xml']!)).toEqual(textsShown(shown));
      expect(paragraphsIn(parts['word/footer1.xml']!)).toEqual([shown]);
      expect(descendants(parseXml(parts['word/document.xml']!).root!, 'wp:docPr')[0]!.attributes['descr']).toBe(shown);
    });
  },
);

const PLAIN: Document = {
  title: 'Pair',
  paper: 'letter',
  cover: { subtitle: 'Design document', customer: ' ', date: '2026-01-31' },
  sections: [
    { title: 'First', blocks: [FIGURE, ...table(['Host'], [['alice']]), ...table(['Host'], [['bob']], 'Hosts')] },
    { title: 'Second', blocks: [FIGURE] },
    { title: 'Third', blocks: [], startsPage: true },
  ],
};

test.each(['html', 'md', 'rst'] as const)('%s numbers the captions, and omits empty facts', async (format) => {
  const text = (await print(PLAIN, format)) as string;
  expect(text.match(/(?:Figure|Table) \d: \w+/g)).toEqual([
    'Figure 1: Overview',
    'Table 1: Hosts',
    'Figure 2: Overview',
  ]);
  expect(text).not.toMatch(/Customer|Author|Revision/);
});

test.each(['md', 'rst'] as const)('%s links to figures with plain file names', async (format) => {
  const [main, ...figures] = await printDocument(PLAIN, format, { stem: 'Büro (new) #2', rasterize });
  expect(main.path).toBe(`Büro (new) #2.${format}`);
  expect(figures).toEqual([1, 2].map((at) => ({ path: `buro-new-2-figure-${at}.svg`, content: FIGURE.svg })));
  for (const { path } of figures) expect(main.content).toContain(path);
});

test('HTML has its figures as images with their sizes', async () => {
  const [, data = ''] = /<img src="data:image\/svg\+xml;base64,([^"]*)" width="96" height="48" alt="A rectangle">/.exec(
    (await print(PLAIN, 'html')) as string,
  )!;
  expect(data).toBe(btoa(FIGURE.svg));
});

test('Word has filled contents, caption fields and repeating headers, and takes its look from styles', async () => {
  const { 'word/document.xml': xml = '', 'word/styles.xml': styles } = await partsOf(PLAIN);
  const entries = descendants(parseXml(xml).root!, 'w:hyperlink');
  expect(
    entries.map((entry) =>
      descendants(entry, 'w:t')
        .map(({ text }) => text)
        .join(' '),
    ),
  ).toEqual(['First 2', 'Second 2', 'Third 3']);
  expect(xml.match(/TOC \\|SEQ \w+|<w:tblHeader/g)).toEqual([
    'TOC \\',
    'SEQ Figure',
    '<w:tblHeader',
    'SEQ Table',
    '<w:tblHeader',
    'SEQ Figure',
  ]);
  expect(xml).not.toMatch(/w:dirty="true"|<w:(?:sz|b|color|shd|tblBorders|spacing)\b/);
  for (const [, id] of xml.matchAll(/<w:(?:p|r|tbl)Style w:val="(\w+)"/g))
    expect(styles).toContain(`w:styleId="${id}"`);
});

test('each figure in Word has its own SVG, PNG and size', async () => {
  const figures = ['one', 'two', 'three'].map((id, at) => ({
    ...FIGURE,
    svg: FIGURE.svg.replace('<rect', `<rect id="${id}"`),
    width: 96 * (at + 1),
  }));
  const sections = [figures.slice(0, 2), figures.slice(2)].map((blocks) => ({ title: 'Figures', blocks }));
  const [{ content }] = await printDocument({ ...PLAIN, sections }, 'docx', {
    stem: 'design',
    rasterize: async ({ svg }) => strToU8(`PNG of ${svg}`),
  });
  const files = unzipSync(content as Uint8Array);
  const read = (path: string) => strFromU8(files[`word/${path}`]!);
  const links = descendants(parseXml(read('_rels/document.xml.rels')).root!, 'Relationship');
  const targets = new Map(links.map(({ attributes }) => [attributes['Id'], attributes['Target']!]));
  const shown = descendants(parseXml(read('document.xml')).root!, 'w:drawing').map((drawing) => {
    const attributesOf = (name: string) => descendants(drawing, name)[0]!.attributes;
    const [png, svg] = ['a:blip', 'asvg:svgBlip'].map((name) => read(targets.get(attributesOf(name)['r:embed'])!));
    // Word measures in 914,400ths of an inch, and an inch has 96 pixels.
    const inches = ['cx', 'cy'].map((side) => Number(attributesOf('wp:extent')[side]) / 914_400);
    return { png, svg, inches };
  });
  expect(shown).toEqual(figures.map(({ svg }, at) => ({ png: `PNG of ${svg}`, svg, inches: [at + 1, 0.5] })));
});

test('Word splits only a row that may be taller than a page', async () => {
  const blocks = table(['Hosts'], [['alice'], ['alice and bob '.repeat(1000)], ['alice\n'.repeat(100)]]);
  const { 'word/document.xml': xml = '' } = await partsOf({ ...PLAIN, sections: [{ title: 'Hosts', blocks }] });
  const rows = xml.split('<w:tr>').slice(1);
  expect(rows.map((row) => row.includes('<w:cantSplit/>'))).toEqual([true, true, false, false]);
});

test('Word has the same bytes at any time', async () => {
  const first = await print(PLAIN, 'docx');
  vi.useFakeTimers({ toFake: ['Date'], now: 2e12 });
  onTestFinished(() => void vi.useRealTimers());
  expect(await print(PLAIN, 'docx')).toEqual(first);
});

test('columns fill the page, and running text wraps before addresses and short cells', () => {
  const row = ['2001:db8:1234:5678::1234/64', 'every 3 years', 'word '.repeat(200)];
  const widths = columnWidths([['Address', 'Outage', ''], row], { paper: 'a4' });
  expect(widths.reduce((sum, width) => sum + width)).toBeCloseTo((170 * 72) / 25.4);
  for (const at of [0, 1]) expect(widths[at]).toBeGreaterThan(measureText(row[at]!, 8.5) + 8);
  const crowded = columnWidths([Array.from({ length: 40 }, () => 'x'.repeat(500))], { paper: 'a4' });
  expect(crowded[39]).toBeCloseTo((170 * 72) / 25.4 / 40);
});
