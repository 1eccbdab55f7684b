import { expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { productionExamples } from '#templates/production/index.ts';
import { onTarget, template } from '../rules/designs.ts';
import { stubbedRun } from '../support/stubbedRun.ts';
import { variants } from '../variants/index.ts';
import { EXECUTABLE_RUNS } from './executableRuns.ts';

/** The templates, the examples, and designs with the scripts that none of those has. */
const DESIGNS = [
  ...[...engine.templates, ...productionExamples].map((one) => engine.startFrom(one)),
  ...['drbd-manual', 'drbd-lvmlockd-gfs2', 'san-linux-array'].map((id) =>
    variants.find((one) => one.id === id).design(),
  ),
  onTarget('debian-13', template('drbd-single-primary'))(),
];

/** The first executable file of each name, with its bundle. */
const EXECUTABLES = new Map();
for (const design of DESIGNS) {
  const bundle = generator.configs(engine.analyze(design));
  for (const file of bundle.filter(({ executable }) => executable)) {
    const name = file.path.replace(/^hosts\/[^/]+\//, '');
    if (!EXECUTABLES.has(name)) EXECUTABLES.set(name, { file, bundle });
  }
}

test.each([...EXECUTABLES])('%s runs to its end', (name, { file, bundle }) => {
  const run = EXECUTABLE_RUNS.find(({ path }) => path.test(name));
  expect(run, `Add a run for ${name} to executableRuns.ts.`).toBeDefined();
  const text = textOf(file.lines).replaceAll(/CHANGE_ME_(?=[A-Z])/g, 'the-value-of-');
  const [, host = ''] = /^start_phase \S+ \S+ (\S+)/m.exec(text) ?? [];
  const needed = bundle.filter(({ path }) => host && (path === 'runbook/lib.sh' || path.startsWith(`hosts/${host}/`)));
  const { status, output, calls } = stubbedRun(file.path, text, {
    ...run,
    stubs: { uname: `echo ${host}`, ...run.stubs },
    files: {
      ...Object.fromEntries(needed.map(({ path, lines }) => [path, textOf(lines)])),
      'MANIFEST.sha256': '',
      ...run.files,
    },
  });
  expect(status, output).toBe(0);
  expect(output).not.toContain('not found');
  expect([...calls, output].join('\n')).toMatch(run.does);
});

test('no script or play relies on execute permissions, which Windows removes when it unpacks the zip', () => {
  const texts = [...new Set([...EXECUTABLES.values()].map(({ bundle }) => bundle))]
    .flat()
    .filter(({ path }) => /\.(sh|yml)$/.test(path))
    .map(({ lines }) => textOf(lines));
  const calls = texts.flatMap(
    (text) => text.match(/\S* ?["']*(\$BUNDLE|\$DRILL_COPY|{{ quorate_folder }})\S*\.sh\b/g) ?? [],
  );
  expect(new Set(calls).size).toBeGreaterThan(20);
  expect(calls.filter((call) => !/\bbash |%q /.test(call))).toEqual([]);
});

test('each run has a file', () => {
  const names = [...EXECUTABLES.keys()];
  expect(EXECUTABLE_RUNS.filter(({ path }) => !names.some((name) => path.test(name)))).toEqual([]);
});
