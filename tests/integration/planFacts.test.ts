// The script's comparison and its file edits, on configuration that Quorate did not write.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ConfigProblem } from '../../src/bundle/files/configProblem.ts';
import { expectedName } from '../../src/bundle/plan/expectedName.ts';
import { printPlanFiles } from '../../src/bundle/plan/printPlanFiles.ts';
import drbdFunctions from '../../src/kinds/drbd/generate/plan/drbd.sh?raw';
import { generators } from '../../src/kinds/generators.ts';
import { alignDesigns } from '../../src/plan/alignDesigns.ts';
import { changeContext } from '../../src/plan/changeContext.ts';
import { readCorpus } from '../import/corpus.ts';
import { tryImport } from '../import/runningCluster.ts';
import { describeShared } from '../support/describeShared.ts';
import { writeTextsTo } from '../support/writeBundle.ts';
import { ENVIRONMENT, hasTools } from './hasTools.ts';
import { everyNth, isFull, sample } from '../support/full.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-facts-'));
afterAll(() => rmSync(root, { recursive: true }));

/** The planners' parts for a file as the current configuration. Undefined if it cannot be the start of a plan. */
function partsOf(name, text) {
  const imported = tryImport({ [name]: text });
  if (!imported.ok) return undefined;
  const { design } = imported.value;
  try {
    const context = changeContext(design, alignDesigns(design, design), []);
    return generators.flatMap((kind) => kind.plan?.(context) ?? []);
  } catch (error) {
    if (error instanceof ConfigProblem) return undefined;
    throw error;
  }
}

/** Writes the folder of a plan without steps, and the hosts' configuration as the file `live`. */
function writePlan(parts, expected, live) {
  const folder = mkdtempSync(join(root, 'plan-'));
  const functions = parts.flatMap((part) => part.functions ?? []);
  const source = {
    title: 'T',
    shown: { steps: [], caveats: [] },
    steps: [],
    health: [],
    files: [],
    hostNames: new Map(),
    leavingIds: new Set(),
    blankIds: new Set(),
    expected,
    functions,
  };
  const files = [...printPlanFiles(source), { path: 'live', content: live }];
  writeTextsTo(
    folder,
    files.map(({ path, content }) => ({ path, text: content, executable: false })),
  );
  return folder;
}

const runIn = (cwd, script) => spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8', env: ENVIRONMENT });

/** The differences that the script reports if the hosts have `live`. */
function driftOf(parts, title, live) {
  const expected = parts
    .flatMap((part) => part.expected ?? [])
    .filter((one) => title.test(one.title))
    .map((one) => ({ ...one, read: 'cat live' }));
  // Names are not resolved, so that the test asks no name server.
  const script = [
    '. steps/lib.sh',
    'first_address() { echo "$1"; }',
    ...expected.map((one) => `compare_config ${expectedName(one)} start`),
  ].join('\n');
  const { stdout, stderr } = runIn(writePlan(parts, expected, live), script);
  expect(stderr).toBe('');
  return { count: expected.length, lines: stdout.split('\n').filter(Boolean) };
}

const configurationOf = (xml) => /<configuration>[^]*<\/configuration>/.exec(xml)?.[0] ?? '';

const unchanged = (text) => text;

const CASES = [
  {
    kind: 'cib',
    title: /^Pacemaker/,
    liveOf: configurationOf,
    changed: (text) => text.replace(/(<primitive [^>]*type=")/, '$1Other'),
    count: 76,
    sampled: 11,
    // The import keeps one of two conflicting meta attributes, splits a constraint with two rules, and expands templates.
    rewritten: ['pcmk__215-promoted-12.xml', 'pcmk__215-promoted-demote.xml', 'pcmk__215-template-3.xml'],
  },
  {
    kind: 'drbd',
    title: /^DRBD/,
    liveOf: unchanged,
    changed: (text) => text.replace(/^(\s*resource [^{]*\{)/gm, '$1 net { ko-count 123; }'),
    count: 36,
    sampled: 10,
    // A design has one host for each `on` section, and one port for each resource.
    rewritten: ['drbdutils__man-v84-drbd-2.res', 'drbdutils__v9-adjust_tiebreaker_swap.res'],
  },
  {
    kind: 'corosync',
    title: /^corosync/,
    liveOf: unchanged,
    changed: (text) => text.replace(/^totem\s*\{/m, '$&\n  hold: 123'),
    count: 10,
    sampled: 3,
    rewritten: [],
  },
];

const corpusOf = (kind) =>
  sample(
    readCorpus().filter((one) => one.kind === kind && one.verdict === 'yes' && one.text.length < 100_000),
    everyNth(kind === 'cib' ? 8 : 4),
  );

describeShared('the script of a plan', ['corpora/INDEX.tsv'], () => {
  test.each(CASES)(
    'accepts the imported $kind files of the corpus, and names a change to them',
    ({ kind, title, liveOf, changed, count, sampled, rewritten }) => {
      const results = corpusOf(kind).flatMap(({ file, text }) => {
        const parts = partsOf(file, text);
        const same = parts && driftOf(parts, title, liveOf(text));
        return same?.count
          ? { name: basename(file), same: same.lines, other: driftOf(parts, title, changed(liveOf(text))).lines }
          : [];
      });
      const namesOf = (list) => list.map(({ name }) => name);
      expect(results).toHaveLength(isFull ? count : sampled);
      expect(namesOf(results.filter(({ same }) => same.length > 0))).toEqual(
        sample(rewritten, (name) => namesOf(results).includes(name)),
      );
      expect(namesOf(results.filter(({ same, other }) => same.length === 0 && other.length === 0))).toEqual([]);
    },
  );

  test.skipIf(!hasTools('drbdadm'))(
    'sets a DRBD option in the files of the corpus, and drbdadm reads nothing else as changed',
    () => {
      const results = corpusOf('drbd').flatMap(({ file, text }) => {
        const [, name] = /^\s*resource\s+"?([\w-]+)/m.exec(text) ?? [];
        const [, host] = /^\s*on\s+"?([\w.-]+)/m.exec(text) ?? [];
        const script = `. steps/lib.sh; WORK=$PWD/work; mkdir work; drbd_file() { echo "$PWD/live"; }
        dump() { __DRBD_NODE__=${host} drbdadm -c live dump all 2>/dev/null | grep -v '^#' | sed -E 's/^ +//; s/ +/ /g'; }
        set -o pipefail; cp live original; export DRBD_DRIVER_VERSION_OVERRIDE=9.2.0
        dump >before || { DRBD_DRIVER_VERSION_OVERRIDE=8.4.11; dump >before; } || exit 9
        drbd_set ${name} net ko-count 'ko-count 123;' && drbd_set ${name} handlers out-of-sync 'out-of-sync "/bin/true # {;";' && install_staged && dump >after
        diff before after | grep -vE '^[0-9,acd]+$|^---|^. ?((net|handlers) \\{|\\})?$|^< (ko-count|out-of-sync)'
        restore_files; cmp live original`;
        const { status, stdout } = runIn(writePlan([{ functions: drbdFunctions }], [], text), script);
        return status === 9 || !name ? [] : { file, stdout };
      });
      expect(results.filter(({ stdout }) => stdout !== '> ko-count 123;\n> out-of-sync "/bin/true # {;";\n')).toEqual(
        [],
      );
      expect(results.length).toBeGreaterThan(isFull ? 15 : 3);
    },
  );
});
