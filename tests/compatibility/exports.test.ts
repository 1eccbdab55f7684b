import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { contentOf, releasesWith } from '../../e2e/releases.ts';
import { load } from '../../src/api/index.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { importedDot, topologyOf } from '../diagrams/importedDot.ts';
import { fieldsOf } from './observe.ts';

const CLI = join(import.meta.dirname, '../../dist/cli/quorate.js');

/** Each DOT export: its template, the parts of that which it does not draw, and the notes on what it draws. */
const GRAPHS = {
  'cross-link.workbench.dot': {
    template: 'drbd-cross-link',
    hidden: {},
    notes: [/address moves with/, /address moves with/, /Fence devices/, /Fence devices/],
  },
  'glusterfs.docs.dot': { template: 'glusterfs', hidden: { services: [] }, notes: [] },
};

/** Each JSON output, with the exit status and the arguments of its command. */
const OUTPUTS = {
  'analysis.json': [0, 'analyze templates/postgresql-drbd.quorate.json'],
  'diff.json': [1, 'diff templates/drbd-single-primary.quorate.json templates/drbd-cross-link.quorate.json'],
} as const;

describe.each(releasesWith('arranged.svg'))('the exports of release $name', ({ folder, files, designs, read }) => {
  test('each of its files has a test', () => {
    const tested = [...designs, ...Object.keys({ ...GRAPHS, ...OUTPUTS }), 'arranged.svg', 'rule-ids.txt'];
    expect(files.filter((path) => !tested.includes(path))).toEqual(['README.md']);
  });

  test('the image gives its whole design', () => {
    expect(contentOf(printDesign(load(read('arranged.svg'))))).toEqual(contentOf(read('arranged.quorate.json')));
  });

  test.each(Object.entries(GRAPHS))(
    '%s imports with the topology that it shows',
    async (path, { template, hidden, notes }) => {
      const { design, problems } = await importedDot(read(path));
      expect(problems.filter((problem) => /^(node|edge|subgraph)/.test(problem))).toEqual(
        notes.map((note) => expect.stringMatching(note)),
      );
      expect(topologyOf(design)).toEqual({
        ...topologyOf(load(read(`templates/${template}.quorate.json`))),
        ...hidden,
      });
    },
  );

  test.each(Object.entries(OUTPUTS))('the fields of %s remain', async (path, [status, line]) => {
    const { code = 0, stdout }: { code?: number; stdout: string } = await promisify(execFile)(
      process.execPath,
      [CLI, ...line.split(' '), '--format', 'json'],
      { cwd: folder },
    ).catch((failure: { code: number; stdout: string }) => failure);
    const fields = new Set(fieldsOf(JSON.parse(stdout), ''));
    const missing = fieldsOf(JSON.parse(read(path)), '').filter((field) => !fields.has(field));
    expect({ code, missing }).toEqual({ code: status, missing: [] });
  });
});
