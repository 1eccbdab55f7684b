import { Lexer, type MarkedToken, type Token } from 'marked';
import type { Source } from '#core/rules/rule.ts';

/** Inline content of a rule page: plain text, code or a link. */
export type PageText =
  | { readonly kind: 'words' | 'code'; readonly text: string }
  | { readonly kind: 'link'; readonly text: string; readonly url: string };

/** A block in a section. For code, `language` is the info string of the fence: "dot" or empty. */
export type PageBlock =
  | { readonly kind: 'paragraph'; readonly text: readonly PageText[] }
  | { readonly kind: 'list'; readonly items: readonly (readonly PageText[])[] }
  | { readonly kind: 'code'; readonly language: string; readonly text: string };

export interface PageSection {
  readonly heading: string;
  readonly blocks: readonly PageBlock[];
}

export interface RulePage {
  readonly ruleId: string;
  readonly sections: readonly PageSection[];
}

/** The sections of every page, in their order. */
export const PAGE_HEADINGS = ['Description', 'Impact', 'Incorrect', 'Correct', 'Remedy', 'References'] as const;

/** Appends the last two sections, which come from the rule, to its README.md. */
export function completeRulePage(readme: string, remedy: string, sources: readonly Source[]): string {
  const references = sources.map((source) => `- ${printSource(source)}\n`).join('');
  return `${readme}\n## Remedy\n\n${remedy}\n\n## References\n\n${references}`;
}

/** A source in Markdown, as a link if it has a URL. */
function printSource({ title, url }: Source): string {
  return url === undefined ? title : `[${title}](${url})`;
}

/** Reads the page of a rule. Markdown other than paragraphs, flat lists, code and https links is kept as plain text. */
export function parseRulePage(markdown: string): RulePage {
  let ruleId = '';
  const sections: { readonly heading: string; readonly blocks: PageBlock[] }[] = [];
  for (const token of new Lexer({ gfm: false }).lex(markdown) as MarkedToken[]) {
    if (token.type === 'heading' && token.depth === 1) ruleId = token.text;
    else if (token.type === 'heading' && token.depth === 2) sections.push({ heading: token.text, blocks: [] });
    else if (token.type !== 'space') sections.at(-1)?.blocks.push(blockOf(token));
  }
  return { ruleId, sections };
}

function blockOf(token: MarkedToken): PageBlock {
  if (token.type === 'code') return { kind: 'code', language: token.lang ?? '', text: token.text };
  if (token.type === 'list') return { kind: 'list', items: token.items.map(({ tokens }) => textOf(tokens)) };
  return { kind: 'paragraph', text: textOf([token]) };
}

function textOf(tokens: readonly Token[]): PageText[] {
  const parts: PageText[] = [];
  for (const part of (tokens as MarkedToken[]).flatMap(inlineOf)) {
    const last = parts.at(-1);
    if (part.kind === 'words' && last?.kind === 'words') parts.splice(-1, 1, { ...last, text: last.text + part.text });
    else parts.push(part);
  }
  return parts;
}

function inlineOf(token: MarkedToken): PageText[] {
  if (token.type === 'codespan') return [{ kind: 'code', text: token.text }];
  if (token.type === 'link' && token.href.startsWith('https://'))
    return [{ kind: 'link', text: token.text, url: token.href }];
  if ((token.type === 'paragraph' || token.type === 'text') && token.tokens) return textOf(token.tokens);
  return [{ kind: 'words', text: (token.type === 'escape' ? token.text : token.raw).replace(/\s*\n\s*/g, ' ') }];
}
