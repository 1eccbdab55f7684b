import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const project = join(import.meta.dirname, '../..');
const pages = ['docs', 'src'].flatMap((folder) =>
  readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md') && !path.startsWith('kinds'))
    .map((path) => join(folder, path)),
);

test.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...pages])(
  'the links and source paths in %s exist',
  (page) => {
    const text = readFileSync(join(project, page), 'utf8');
    const links = [...text.matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, path]) => join(dirname(page), path!));
    const paths = [...text.matchAll(/`((?:src|tests|e2e|scripts)\/[\w./-]+)`/g)].map(([, path]) => path!);
    expect([...links, ...paths].filter((path) => !existsSync(join(project, path)))).toEqual([]);
  },
);

test.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...pages])('the sections that %s links to exist', (page) => {
  const read = (path) => readFileSync(join(project, path), 'utf8');
  const anchorsOf = (path) =>
    [...read(path).matchAll(/^#+ (.*)/gm)].map(([, title]) =>
      title
        .toLowerCase()
        .replace(/[^\w -]/g, '')
        .replaceAll(' ', '-'),
    );
  const broken = [...read(page).matchAll(/\]\(([\w./-]+\.md)?#([^)]+)\)/g)].filter(
    ([, path, anchor]) => !anchorsOf(path ? join(dirname(page), path) : page).includes(anchor),
  );
  expect(broken.map(([link]) => link)).toEqual([]);
});
