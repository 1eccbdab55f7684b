import { strFromU8, unzipSync } from 'fflate';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { sampleRuns } from '#tests/support/full.ts';
import { documentOfProse, lettersIn, lettersOf, PROSE, proseSamples } from '#tests/support/proseSamples.ts';
import { parseProse } from './parseProse.ts';
import { printDocument } from './printers/printDocument.ts';

const print = async (document, format) =>
  (await printDocument(document, format, { stem: 'x', rasterize: async () => new Uint8Array() }))[0].content;
const bodyOf = (html) => html.slice(html.indexOf('<main>'));
const URL = 'https://example.org/a_%28b%29?c=1&amp;d=2';

test.each([
  ['HTML', async (document) => bodyOf(await print(document, 'html'))],
  ['Markdown', async (document) => marked.parse(await print(document, 'md'), { async: false })],
])('paragraphs, lists, bold and links are real in %s, and the rest stays text', async (_, htmlOf) => {
  const html = await htmlOf(documentOfProse(PROSE));
  expect(html).toContain('<strong>the <em>small</em> pair</strong>');
  expect(html.replace('&d', '&amp;d')).toContain(`href="${URL}"`);
  expect(html).toMatch(/<ol start="3">\s*<li>third<\/li>\s*<li>fourth<ul>\s*<li>nested <strong><a [^>]*mailto/);
  expect(html).not.toMatch(/<b>|<script|<img|href="javascript/);
  expect(lettersIn(html)).toContain('<b>raw</b>HTML,[ascript](javascript:alert(1))');
  for (const text of proseSamples(sampleRuns(5_000, 200))) {
    const document = documentOfProse(text);
    expect(lettersIn(await htmlOf(document)), JSON.stringify(text)).toBe(lettersOf(document));
  }
});

test('they are real in Word, and the file is the same each time', async () => {
  const document = documentOfProse(PROSE, ...proseSamples(30));
  const bytes = await print(document, 'docx');
  const parts = unzipSync(bytes);
  const [body, links, numbers] = ['document.xml', '_rels/document.xml.rels', 'numbering.xml'].map((path) =>
    strFromU8(parts[`word/${path}`]),
  );
  expect(lettersIn(body)).toBe(lettersOf(document));
  expect(body).toMatch(/"Strong"\/><\/w:rPr><w:t [^>]*>the <[^]*<w:hyperlink [^>]*"rIdLink\d+"[^]*"ListNumber"/);
  expect(links).toContain(URL);
  expect(numbers).toMatch(/<w:start w:val="3"\/><w:numFmt w:val="decimal"/);
  expect(await print(document, 'docx')).toEqual(bytes);
});

test.each(['> ', '- ', '*a ', '['])('thousands of “%s” lose no text', (mark) => {
  expect(lettersOf({ title: '', sections: [{ title: '', blocks: parseProse(`${mark.repeat(3_000)}end`) }] })).toMatch(
    /end$/,
  );
});
