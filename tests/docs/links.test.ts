import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const project = join(import.meta.dirname, '../..');
const pages = readdirSync(join(project, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.md'))
  .map((path) => join('docs', path));

test.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...pages])(
  'the links and source paths in %s exist',
  (page) => {
    const text = readFileSync(join(project, page), 'utf8');
    const links = [...text.matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, path]) => join(dirname(page), path!));
    const paths = [...text.matchAll(/`((?:src|tests|e2e|scripts)\/[\w./-]+)`/g)].map(([, path]) => path!);
    expect([...links, ...paths].filter((path) => !existsSync(join(project, path)))).toEqual([]);
  },
);
