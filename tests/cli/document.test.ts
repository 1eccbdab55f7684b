import { strFromU8, unzipSync } from 'fflate';
import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { template, test } from './quorate.ts';

test('quorate document writes the format of the file name, and options replace the stored settings', async ({
  folder,
  quorate,
}) => {
  const stored = {
    ...JSON.parse(template('drbd-single-primary')),
    document: { customer: 'Stored Ltd', revision: 'B' },
  };
  folder.write('a.json', JSON.stringify(stored));
  folder.write('old.json', template('drbd-dual-primary'));
  expect(
    await quorate('document a.json -o out/a.md --customer Other --date 2030-01-31 --appendix --since old.json'),
  ).toMatchObject({ status: 0, err: '' });
  const page = folder.read('out/a.md');
  expect(page).toMatch(
    /Other[^]*Revision:\*\* B[^]*2030-01-31[^]*## What has changed[^]*estimated downtime[^]*## Appendix/,
  );
  const figures = [...page.matchAll(/\]\((.+\.svg)\)/g)].map(([, name]) => name);
  expect(readdirSync(folder.path('out')).sort()).toEqual([...figures, 'a.md']);

  expect((await quorate('document a.json -o a.docx --sections summary')).status).toBe(0);
  expect((await quorate('document a.json -o a.csv')).status).toBe(0);
  expect(readFileSync(folder.path('a.csv'), 'utf8')).toMatch(/^\uFEFF"Item","To buy",.*\r\n"Server",2,/);
  const word = unzipSync(readFileSync(folder.path('a.docx')));
  expect(strFromU8(word['word/document.xml']!)).toContain('Stored Ltd');
  expect(strFromU8(word['word/document.xml']!)).not.toContain('How it works');
  expect(Object.values(word).filter((file) => strFromU8(file).includes('cluster-design'))).toEqual([]);
});

test('quorate document names the cause of a wrong option', async ({ folder, quorate }) => {
  folder.write('a.json', template('drbd-single-primary'));
  for (const [args, cause] of [
    ['', /-o NAME\.docx.* is missing/],
    ['-o a.txt', /ends in \.docx/],
    ['-o a.pdf', /For a PDF/],
    ['-o a.md --paper a3', /paper.*a4, letter/],
    ['-o a.md --sections summary,prices', /sections.*summary, design/],
    ['-o a.md --date tomorrow', /date.*2030-01-31/],
  ] as const) {
    expect(await quorate(`document a.json ${args}`.trim())).toMatchObject({
      status: 2,
      err: expect.stringMatching(cause),
    });
  }
});
