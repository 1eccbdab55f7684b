import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { contentOf, releasesWith, releasesWithExports } from '../../e2e/support/releases.ts';
import { load } from '../../src/api/index.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { importedDot, topologyOf } from '../diagrams/importedDot.ts';
import { fieldsOf } from './observe.ts';
import { runIn, test } from '../cli/quorate.ts';

/** Each export of the Graphviz style: its template, the parts of that which it does not draw, and the notes on what it draws. */
const GRAPHS = {
  'glusterfs.docs.dot': { template: 'glusterfs', hidden: { services: [] }, notes: [] },
  'ha-nfs.dot': {
    template: 'ha-nfs',
    hidden: { disks: ['alice/Data Disk 1 data', 'bob/Data Disk 1 data'] },
    notes: [/no virtual IP address for the NFS server/],
  },
  'recovery-site.dot': { template: 'drbd-recovery-site', hidden: {}, notes: [] },
};

/** Each export of Workbench's cards as tables, with its template. */
const CARDS = {
  'cross-link.workbench.dot': 'drbd-cross-link',
  'groupware.workbench.dot': 'groupware',
  'ha-nfs-workbench.dot': 'ha-nfs',
  'web-application.workbench.dot': 'web-application',
};

const WEB = 'templates/web-application.quorate.json';
const POSTGRESQL = 'templates/postgresql-drbd.quorate.json';
const RECOVERY = 'templates/drbd-recovery-site.quorate.json';

/** Each JSON output, with the exit status and the arguments of its command. Standard input is a changed `POSTGRESQL`. */
const OUTPUTS = {
  'analysis.json': [0, `analyze ${POSTGRESQL}`],
  'diff.json': [1, 'diff templates/drbd-single-primary.quorate.json templates/drbd-cross-link.quorate.json'],
  'simulation.json': [0, 'simulate templates/drbd-two-sites.quorate.json --isolate North'],
  'improvement.json': [0, `improve ${POSTGRESQL} --max-downtime 20`],
  'plan.json': [0, `plan ${POSTGRESQL} -`],
  'takeover.json': [0, `simulate ${RECOVERY} --fail Production --take-over charlie`],
} as const;

/** Where a release made a file of the same name with another command. */
const OWN_OUTPUTS = {
  '60c77e96': { 'simulation.json': [0, `simulate ${WEB} --fail web2`] },
  b6015d82: { 'analysis.json': [0, `analyze ${RECOVERY}`] },
};

describe.each(releasesWithExports)(
  'the exports of release $name',
  ({ name, folder, files, designs, read, designIn }) => {
    const present = <T>(table: Record<string, T>) => Object.entries(table).filter(([path]) => files.includes(path));
    const images = files.filter((path) => /\.(?:svg|png)$/.test(path));

    test('each of its files has a test', () => {
      const tested = [
        ...designs,
        ...images,
        ...Object.keys({ ...GRAPHS, ...CARDS, ...OUTPUTS }),
        'rule-ids.txt',
        'view-files.txt',
        'bundle-files.txt',
        'help.txt',
      ];
      expect(files.filter((path) => !tested.includes(path))).toEqual(['README.md']);
    });

    test.each(images)('%s gives its whole design', (path) => {
      expect(contentOf(printDesign(load(readFileSync(join(folder, path)))))).toEqual(contentOf(designIn(path)));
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

    test.each(present(CARDS))(
      '%s opens with a box for each host and an arrow for each line',
      async (path, template) => {
        const elements = Object.values((await importedDot(read(path))).design.elements);
        const hosts = Object.values(load(read(`templates/${template}.quorate.json`)).elements).flatMap(
          ({ type, name, hostName }) => (type === 'server' ? expect.toBeOneOf([name, hostName]) : []),
        );
        expect(elements.filter(({ type }) => type === 'box').map(({ name }) => name)).toEqual(
          expect.arrayContaining(hosts),
        );
        const lines = read(path).match(/ -> (?!.*invis)(?!.*class="?(?:dependency|member))/g);
        expect(elements.filter(({ type }) => type === 'arrow')).toHaveLength(lines.length);
      },
    );

    test.each(present({ ...OUTPUTS, ...OWN_OUTPUTS[name] }))(
      'the fields of %s remain',
      async (path, [status, line]) => {
        const input = read(POSTGRESQL).replace('"stickiness": 200', '"stickiness": 500');
        const run = await runIn(folder, [...line.split(' '), '--format', 'json'], input);
        expect(run.status, run.stderr.toString()).toBe(status);
        const output = JSON.parse(run.stdout.toString());
        const fields = new Set(fieldsOf(path === 'diff.json' ? output.differences : output, ''));
        expect(fieldsOf(JSON.parse(read(path)), '').filter((field) => !fields.has(field))).toEqual([]);
      },
    );
  },
);

test.for(releasesWith('view-files.txt'))(
  'the views of release $name keep their file names',
  async ({ read }, { folder, quorate }) => {
    expect(await quorate('render - --all-views --page md -o .', read(WEB))).toMatchObject({ status: 0 });
    expect(folder.list()).toEqual(read('view-files.txt').trim().split('\n'));
  },
);

/** The design of each release's `bundle-files.txt`. */
const BUNDLED = { b6015d82: RECOVERY, '987a0380': 'templates/drbd-cross-link.quorate.json' };

test.for(releasesWith('bundle-files.txt'))(
  'the bundle of release $name keeps its paths',
  async ({ name, read }, { folder, quorate }) => {
    expect(await quorate('bundle - -o .', read(BUNDLED[name]))).toMatchObject({ status: 0 });
    const released = read('bundle-files.txt').trim().split('\n');
    expect(released.filter((path) => !existsSync(join(folder.root, path)))).toEqual([]);
  },
);
