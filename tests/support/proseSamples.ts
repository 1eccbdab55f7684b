import * as fc from 'fast-check';
import type { Block, Document } from '../../src/formats/document.ts';
import { parseProse } from '../../src/formats/parseProse.ts';

export const PROSE = `We recommend **the _small_ pair**, see [the **guide**](https://example.org/a_(b)?c=1&d=2).
Second line with <b>raw</b> HTML, [a script](javascript:alert(1)) and ![an image](https://example.org/i.png).

3. third
4. fourth
   - nested **[link](mailto:a@example.org)**

<script>alert(1)</script>`;

const PIECES = [
  'word¦Größe¦ ¦ ¦\n¦\n\n¦\n- ¦\n1. ¦\n   - ¦\n## ¦\n> ¦**¦**bold** ¦*it*¦_',
  '`¦[a <b> `c`](https://example.org/x_)¦ www.example.org ¦<i>¦&amp;¦\\¦!¦|¦::¦.. x¦{a}¦"¦~',
].flatMap((some) => some.split('¦'));

/** Markdown as nobody would write it, from a seed. */
export function proseSamples(count: number): string[] {
  const texts = fc.array(fc.constantFrom(...PIECES), { minLength: 3, maxLength: 14, size: 'max' });
  return Array.from(fc.sample(texts, { seed: 20_270_109, numRuns: count }), (pieces) => pieces.join(''));
}

export function documentOfProse(...texts: readonly string[]): Document {
  return { title: 'T', paper: 'a4', sections: texts.map((text) => ({ title: 'S', blocks: parseProse(text) })) };
}

function textOf(block: Block): string {
  if (block.type === 'list')
    return block.items.map(({ text, lists = [] }) => text + lists.map(textOf).join('')).join('');
  return block.type === 'table' ? block.rows.flat().join('') : block.text;
}

/** What a reader is to see, without spaces. */
export function lettersOf({ title, sections }: Document): string {
  return (title + sections.map((one) => one.title + one.blocks.map(textOf).join('')).join('')).replace(/\s/g, '');
}

const ENTITIES = { lt: '<', gt: '>', quot: '"', amp: '&', apos: "'" };

export function lettersIn(markup: string): string {
  return markup
    .replace(/<a class="headerlink".*?<\/a>|<[^>]*>/g, '')
    .replace(/&(#?\w+);/g, (_, name) => ENTITIES[name] ?? String.fromCodePoint(Number(name.replace('#', '0'))))
    .replace(/\s/g, '');
}
