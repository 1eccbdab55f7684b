import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { wrapShell } from '#bundle/runbook/wrapShell.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { quoteShell } from '#formats/shell.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { sample } from '../support/full.ts';
import { execFileSync } from '../support/hostShell.ts';
import { stepsIn } from '../support/runbookText.ts';
import { scratchHost } from '../support/scratchHost.ts';

const templates = [...engine.templates, ...productionExamples];
const filesOf = (template) => generator.configs(engine.analyze(engine.startFrom(template)));
const isNumbered = ({ path }) => /^runbook\/\d\d-.*\.sh$/.test(path);
const postgresql = templates.find(({ id }) => id === 'postgresql-drbd');

test('the numbered scripts of a PostgreSQL pair have at most 800 lines of at most 120 characters', () => {
  const lines = filesOf(postgresql).flatMap((file) => (isNumbered(file) ? file.lines : []));
  expect(lines.length).toBeLessThanOrEqual(800);
  expect(lines.filter(({ text }) => text.length > 120)).toEqual([]);
});

describe.each(sample(templates, ({ id }) => /^(drbd-dual-primary|glusterfs|san)$/.test(id)))('$id', (template) => {
  const files = filesOf(template);
  const scripts = files.filter(isNumbered);

  test('only the library defines functions, each once', () => {
    const functionsIn = ({ lines }) => textOf(lines).match(/\b\w+\(\) \{/g) ?? [];
    const names = functionsIn(files.find(({ path }) => path === 'runbook/lib.sh'));
    expect(scripts.flatMap(functionsIn)).toEqual([]);
    expect(names).toEqual([...new Set(names)]);
  });

  test('every installed file is under hosts/, and every file there is installed', () => {
    const steps = scripts.flatMap(({ lines }) => stepsIn(textOf(lines)));
    const installed = steps.flatMap(({ code, hosts }) =>
      [...code.matchAll(/put_(?:file|lines) (\S+)/g)].flatMap(([, path]) =>
        hosts.map((host) => `hosts/${host}${path}`),
      ),
    );
    const hosts = new Set(steps.flatMap((step) => step.hosts));
    const present = files.flatMap(({ path }) => (hosts.has(/^hosts\/([^/]+)\/etc\//.exec(path)?.[1]) ? path : []));
    expect(new Set(installed)).toEqual(new Set(present));
  });

  test('a dry run accounts for each step of the host, and calls no program but those of its tests', () => {
    const [name] = stepsIn(textOf(scripts[0].lines))[0].hosts;
    const host = scratchHost(engine.startFrom(template), name, '');
    for (const { path, lines } of scripts) host.put(path, textOf(lines));
    for (const path of ['MANIFEST.sha256', `hosts/${name}/etc/hosts`, `hosts/${name}/etc/fstab`]) host.put(path, '');
    // Any other program is missing, which ends a script unless a test calls it.
    host.put('bin/uname', `#!/bin/sh\necho ${name}`);
    host.put('bin/id', '#!/bin/sh\necho 0');
    host.run('for name in awk basename cmp dirname; do ln -s "$(command -v $name)" bin; done');
    const before = readdirSync(host.root, { recursive: true });
    for (const { path, lines } of scripts) {
      const { status, output } = host.run(`PATH=$PWD/bin QUORATE_STATE=$STATE ${path} --dry-run`);
      const own = stepsIn(textOf(lines)).filter(({ hosts }) => hosts.includes(name));
      expect(status, output).toBe(0);
      expect(output).not.toMatch(/command not found|^- .*\n(?! {2}(would|nothing to do))/m);
      expect(output.match(/^- /gm)?.length ?? 0).toBeGreaterThanOrEqual(own.length);
    }
    expect(readdirSync(host.root, { recursive: true })).toEqual(before);
  });
});

test('a dry run prints the commands of a step, and a misspelled option runs nothing', () => {
  const host = scratchHost(engine.startFrom(postgresql), 'bob', 'drbdadm() { false; }');
  host.put('steps', host.steps('30-storage.sh', /metadata|Bring up/));
  expect(host.run('read_options --dry-run; . ./steps').output).toBe(`- Create the DRBD metadata for pgdata
  would run:
    confirm pgdata 'Destroys all data on /dev/vg0/pgdata'
    need_empty /dev/vg0/pgdata
    drbdadm create-md --force pgdata </dev/null
- Bring up pgdata
  would run: drbdadm up pgdata
`);
  expect(host.run('read_options --dryrun; echo ran')).toEqual({
    status: 1,
    output: expect.stringMatching(/--dryrun.*\n$/),
  });
});

test.each([`it's "a" $(b) \`c\` # d \\ e  f`, 'plain words', `' ' '\\'' `])(
  'a wrapped message keeps its text: %s',
  (part) => {
    const text = Array(20).fill(part).join(' ');
    const code = wrapShell(`  false || fail ${quoteShell(text)}`);
    expect(Math.max(...code.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(120);
    expect(execFileSync('bash', ['-c', `fail() { printf %s "$*"; }\n${code}`], { encoding: 'utf8' })).toBe(text);
  },
);
