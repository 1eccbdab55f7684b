import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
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
  'groupware.workbench.dot': {
    template: 'groupware',
    hidden: {
      services: [],
      disks: [
        ...[1, 2, 3].map((node) => `GlusterFS Node ${node}/Data Disk 1 data`),
        ...['alice', 'bob'].flatMap((server) => [1, 2].map((disk) => `${server}/Data Disk ${disk} data`)),
      ],
    },
    notes: [],
  },
};

const POSTGRESQL = 'templates/postgresql-drbd.quorate.json';

/** Each JSON output, with the exit status and the arguments of its command. Standard input is a changed `POSTGRESQL`. */
const OUTPUTS = {
  'analysis.json': [0, `analyze ${POSTGRESQL}`],
  'diff.json': [1, 'diff templates/drbd-single-primary.quorate.json templates/drbd-cross-link.quorate.json'],
  'simulation.json': [0, 'simulate templates/drbd-two-sites.quorate.json --isolate North'],
  'improvement.json': [0, `improve ${POSTGRESQL} --max-downtime 20`],
  'plan.json': [0, `plan ${POSTGRESQL} -`],
} as const;

describe.each(releasesWith('analysis.json'))('the exports of release $name', ({ folder, files, designs, read }) => {
  const present = <T>(table: Record<string, T>) => Object.entries(table).filter(([path]) => files.includes(path));
  const images = files.filter((path) => path.endsWith('.svg'));

  test('each of its files has a test', () => {
    const tested = [...designs, ...images, ...Object.keys({ ...GRAPHS, ...OUTPUTS }), 'rule-ids.txt'];
    expect(files.filter((path) => !tested.includes(path))).toEqual(['README.md']);
  });

  test.each(images)('%s gives its whole design', (path) => {
    expect(contentOf(printDesign(load(read(path))))).toEqual(contentOf(read(path.replace('.svg', '.quorate.json'))));
  });

  test.each(present(GRAPHS))(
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

  test.each(present(OUTPUTS))('the fields of %s remain', (path, [status, line]) => {
    const run = spawnSync(process.execPath, [CLI, ...line.split(' '), '--format', 'json'], {
      cwd: folder,
      input: read(POSTGRESQL).replace('"stickiness": 200', '"stickiness": 500'),
      encoding: 'utf8',
    });
    expect(run.status, run.stderr).toBe(status);
    const fields = new Set(fieldsOf(JSON.parse(run.stdout), ''));
    expect(fieldsOf(JSON.parse(read(path)), '').filter((field) => !fields.has(field))).toEqual([]);
  });
});
