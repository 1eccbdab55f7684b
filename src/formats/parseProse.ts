import { Lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { textOf, type Block, type ListBlock, type Passage, type Span } from './document.ts';
import { cleanText, oneLine } from './plainText.ts';

/** Deeper lists stay text. */
const MAX_DEPTH = 6;

/** The blocks of a text that a user has written in Markdown. Whatever a document has no form for, such as HTML or an image, stays text. */
export function parseProse(markdown: string): Block[] {
  try {
    return blocksOf(new Lexer({ breaks: true, gfm: true }).lex(markdown), 0);
  } catch (error) {
    // Thousands of nested marks overflow the stack.
    if (error instanceof RangeError) return [{ type: 'paragraph', text: markdown }];
    throw error;
  }
}

function blocksOf(tokens: readonly Token[], depth: number): Block[] {
  return (tokens as MarkedToken[]).flatMap((token): Block | Block[] => {
    if (token.type === 'space' || token.type === 'hr') return [];
    if (token.type === 'heading') return token.text === '' ? [] : { type: 'heading', text: plainOf(token) };
    if (token.type === 'blockquote') return blocksOf(token.tokens, depth);
    if (token.type === 'list') return listOf(token, depth);
    if (token.type === 'table')
      return { type: 'table', rows: [token.header, ...token.rows].map((row) => row.map(plainOf)) };
    const passage = passageOf([token]);
    return passage.text === '' ? [] : { type: 'paragraph', ...passage };
  });
}

function listOf({ items, start }: Tokens.List, depth: number): ListBlock {
  return {
    type: 'list',
    ...(start !== '' && { start }),
    items: items.map(({ tokens }) => {
      // Only lists that end an item are nested, so that the text keeps its order.
      const end =
        depth + 1 < MAX_DEPTH ? tokens.findLastIndex(({ type }) => !['list', 'space'].includes(type)) : tokens.length;
      const lists = blocksOf(tokens.slice(end + 1), depth + 1).filter((block) => block.type === 'list');
      return { ...passageOf(tokens.slice(0, end + 1)), lists };
    }),
  };
}

/** Each token starts a line. */
function passageOf(tokens: readonly Token[]): Passage {
  const spans = trimmed(
    (tokens as MarkedToken[]).flatMap((token): Span[] => {
      if (token.type === 'paragraph' || token.type === 'text') return [...spansOf(token.tokens ?? [token]), '\n'];
      return [token.type === 'code' ? token.text : token.raw, token.type === 'checkbox' ? ' ' : '\n'];
    }),
  );
  return { text: textOf(spans), spans };
}

function spansOf(tokens: readonly Token[]): Span[] {
  return (tokens as MarkedToken[]).flatMap((token): Span | Span[] => {
    if (token.type === 'br') return '\n';
    if (token.type === 'escape' || token.type === 'codespan') return token.text;
    if (token.type === 'strong' || token.type === 'em') return wrapped({ type: token.type }, token);
    if (token.type === 'link' && /^(?:https?:\/\/|mailto:)\S/i.test(token.href))
      return wrapped(
        { type: 'link', url: oneLine(token.href).replace(/[^\w.~:/?#@!$&+,;=%-]/gu, percentEncoded) },
        token,
      );
    return token.raw;
  });
}

/** Markup does not reach over a line break in every format, so each line has its own. */
function wrapped(
  markup: { readonly type: 'strong' | 'em' } | { readonly type: 'link'; readonly url: string },
  token: { readonly tokens: readonly Token[] },
): Span[] {
  const lines: Span[][] = [[]];
  for (const span of trimmed(spansOf(token.tokens)))
    if (span === '\n') lines.push([]);
    else lines.at(-1)?.push(span);
  const spans = lines.flatMap((line): Span[] => (line.length === 0 ? [] : ['\n', { ...markup, spans: line }])).slice(1);
  return spans.length === 0 && markup.type === 'link' ? [{ ...markup, spans: [markup.url] }] : spans;
}

/** Clean spans: each line break is one of its own, and no line is empty, or starts or ends with a space. */
function trimmed(spans: readonly Span[]): Span[] {
  const joined: Span[] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    if (typeof span === 'string' && typeof last === 'string') joined.splice(-1, 1, last + span);
    else joined.push(span);
  }
  return joined.flatMap((span, at): Span | Span[] => {
    if (typeof span !== 'string') return span;
    const text = span
      .split('\n')
      .map(cleanText)
      .join('\n')
      .replace(/ ?\n[ \n]*/g, '\n');
    const start = at === 0 ? text.trimStart() : text;
    return (at === joined.length - 1 ? start.trimEnd() : start).split(/(\n)/).filter(Boolean);
  });
}

/** For the places without markup, where a link is followed by its address. */
function plainOf({ tokens }: { readonly tokens: readonly Token[] }): string {
  const plain = (span: Span): string => {
    if (typeof span === 'string') return span;
    const text = span.spans.map(plain).join('');
    return span.type === 'link' && !span.url.includes(text) ? `${text} (${span.url})` : text;
  };
  return oneLine(spansOf(tokens).map(plain).join(''));
}

function percentEncoded(mark: string): string {
  return /['()*]/.test(mark) ? `%${mark.charCodeAt(0).toString(16).toUpperCase()}` : encodeURIComponent(mark);
}
