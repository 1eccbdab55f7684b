import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { textOf } from '#bundle/files/configFragment.ts';
import { patchElement } from '#core/edits/edit.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { engine } from '#engine/engine.ts';
import { findDifferences } from '#engine/findDifferences.ts';
import { generator } from '#engine/generator.ts';
import { mistakesIn } from '#engine/importConfig.ts';
import { normalValue } from '#formats/drbd/optionValues.ts';
import { checkedFigures } from '../docs/manual.ts';
import { blockingFindings } from '../field/inspect.ts';
import { readCorpus } from '../import/corpus.ts';
import { SPREADS } from '../import/drbdSpreads.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importFiles } from '../import/runningCluster.ts';
import { withValuesEntered } from '../import/withValuesEntered.ts';
import { describeShared } from '../support/describeShared.ts';
import { everyNth, isFull, sample } from '../support/full.ts';
import { sharedPath } from '../support/shared.ts';
import { removeFolder } from './bundleFolder.ts';
import { callsOf, drbdadm, optionHelp, type DrbdNode, type Version } from './drbdCalls.ts';
import { hasTools } from './hasTools.ts';

type Files = Readonly<Record<string, string>>;

const root = mkdtempSync(join(tmpdir(), 'quorate-drbd-'));
afterAll(() => removeFolder(root));

/** Writes the files into a new folder, and gives the path of the first. */
function write(files: Files): string {
  const folder = mkdtempSync(join(root, 'files-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return join(folder, Object.keys(files)[0]!);
}

interface Instance {
  readonly resource: string;
  readonly node: DrbdNode;
  readonly calls: ReadonlyMap<string, string>;
}

/** Each resource on each host for which drbdadm would bring it up. */
async function instancesOf(files: Files, version: Version): Promise<readonly Instance[]> {
  const [file, text] = [write(files), Object.values(files)[0]!.replace(/#.*/g, '')];
  const names = [...text.matchAll(/\bon\s+([^{};]+)\{/g)].flatMap(([, list]) => list!.match(/[^\s"]+/g) ?? []);
  const ips = [...text.matchAll(/\bfloating\s+(?:ipv[46]\s+)?\[?([\da-f.:]+?)\]?:\d+/g)].map(([, ip]) => ip);
  const nodes = [...[...new Set(names)].map((name) => ({ name })), ...[...new Set(ips)].map((ip) => ({ ip }))];
  const instances: Instance[] = [];
  for (const node of nodes) {
    for (const isStacked of text.includes('stacked-on-top-of') ? [false, true] : [false]) {
      const { stdout } = await drbdadm(file, version, node, ...(isStacked ? ['--stacked'] : []), 'sh-resources');
      for (const resource of stdout.match(/\S+/g) ?? []) {
        const calls = await callsOf(file, version, node, resource, isStacked);
        if (calls) instances.push({ resource, node, calls });
      }
    }
  }
  return instances;
}

function differingKeys(a: Instance['calls'], b: Instance['calls']): readonly string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((key) => a.get(key) !== b.get(key));
}

interface Verdict {
  readonly named: string[];
  readonly unnamed: string[];
  /** An error in the design prevents the bundle. */
  readonly isBlocked?: true;
}

/** The differences between the calls for the files and for their bundle. Undefined if drbdadm brings nothing up. */
async function judge(files: Files, version: Version): Promise<Verdict | undefined> {
  const instances = await instancesOf(files, version);
  if (instances.length === 0) return undefined;
  const imported = importFiles(files);
  let design = withValuesEntered(imported.design);
  for (const resource of elementsOf(design, 'drbd-resource'))
    if (hasPlaceholder(resource, 'generation')) design = patchElement(design, resource.id, { generation: version });
  // drbdadm accepts underscores in hostnames, and a bundle does not.
  for (const { id, hostName } of elementsOf(design, 'server'))
    design = patchElement(design, id, { hostName: hostName.replaceAll('_', '-') });
  const words = new Set(
    [
      ...[...imported.remarks, ...mistakesIn(imported.design)].map(({ message }) => message),
      ...imported.lines.flatMap(({ mark, text }) => (mark === 'left-out' ? text : [])),
    ].flatMap((text) => text.split(/[\s;,"{}]+|\.(?:\s|$)/)),
  );
  const verdict: Verdict = { named: [], unnamed: [] };
  let configs;
  try {
    configs = generator.configs(engine.analyze(design));
  } catch (error) {
    if (error instanceof ConfigProblem && blockingFindings(design).length > 0) return { ...verdict, isBlocked: true };
    throw error;
  }
  for (const { resource, node, calls } of instances) {
    const name = elementsOf(design, 'server').find((one) => one.name === (node.name ?? node.ip))?.hostName ?? node.name;
    const own = configs.filter(({ path }) => path.startsWith(`hosts/${name}/etc/drbd.d/`));
    const texts = [/global_common\.conf$/, /\.res$/].flatMap((ending) =>
      own.flatMap(({ path, lines }) => (ending.test(path) ? textOf(lines) : [])),
    );
    const { generation } = elementsOf(design, 'drbd-resource').find((one) => one.resourceName === resource);
    const ours = await callsOf(write({ 'drbd.conf': texts.join('\n') }), generation, { name }, resource);
    const note = (word: string | undefined, text: string): number =>
      verdict[word !== undefined && words.has(word) ? 'named' : 'unnamed'].push(`${resource} on ${name}, ${text}`);
    // A file of ours that drbdadm refuses is never excused.
    if (!ours)
      note(
        texts.some((text) => text.includes(`resource ${resource} `) && text.includes(`on ${name} `))
          ? undefined
          : node.name,
        'not up',
      );
    for (const key of ours ? differingKeys(calls, ours) : []) {
      const option = key.split(': ')[1];
      note(
        option === 'address' ? (calls.get(key) ?? ours?.get(key)) : option,
        `${key}: ${calls.get(key)}, but ours is ${ours?.get(key)}`,
      );
    }
  }
  return verdict;
}

const canRun = hasTools('drbdadm', 'drbdsetup', 'unshare', 'ip');

describe.runIf(canRun)('DRBD settings that are spread over the sections', () => {
  test('the defaults and units are those of drbdsetup', () => {
    const known = [...optionHelp()].filter(([name, { standard }]) => standard && name !== 'set-defaults');
    expect(known.length).toBeGreaterThan(45);
    for (const [name, { standard }] of known) expect.soft(normalValue(name, standard), name).toBe(normalValue(name));
  });

  test.each(SPREADS)('$title: the bundle makes the same calls, or the import names the difference', async (spread) => {
    for (const files of sample(spread.variants, everyNth(3))) {
      const verdict = await judge(files, spread.version);
      expect.soft(verdict?.unnamed, JSON.stringify(files)).toEqual([]);
    }
  });

  test.each(SPREADS)('$title: diff finds a difference exactly where drbdadm makes other calls', async (spread) => {
    const sides = [];
    for (const files of spread.variants) {
      const instances = await instancesOf(files, spread.version);
      expect(instances.length, JSON.stringify(files)).toBeGreaterThan(1);
      const calls = instances.flatMap(({ node, calls: own }) =>
        [...own].map((call) => `${node.name} ${call.join(' ')}`),
      );
      sides.push({ files, calls: calls.sort().join('\n'), design: importFiles(files).design, isConfig: true });
    }
    expect(new Set(sides.map(({ calls }) => calls)).size).toSatisfy((size) => size > 1 && size < sides.length);
    for (const [at, a] of sides.entries())
      for (const b of sides.slice(at + 1))
        expect.soft(findDifferences(a, b).length > 0, JSON.stringify([a.files, b.files])).toBe(a.calls !== b.calls);
  });
});

describeShared('the DRBD files of the corpus', ['corpora/INDEX.tsv'], () => {
  test.runIf(canRun)('the bundle makes the same calls, or the import names the difference', async () => {
    const index = readFileSync(sharedPath('corpora/INDEX.tsv'), 'utf8').split('\n');
    const accepted = readCorpus().filter(({ kind, verdict }) => kind === 'drbd' && verdict === 'yes');
    const tally = { files: accepted.length, idle: 0, blocked: 0, same: 0, named: 0, unnamed: 0 };
    for (const { file, text } of sample(accepted, everyNth(4))) {
      const row = index.find((line) => line.includes(`\t${file}\t`))!;
      const versions = (['9', '8.4'] as const).filter((one) => row.includes(`${one === '9' ? '9.22' : one}:ok`));
      const verdicts = [];
      for (const version of versions) verdicts.push((await judge({ 'drbd.conf': text }, version)) ?? []);
      const [named, unnamed] = (['named', 'unnamed'] as const).map((sort) =>
        verdicts.flat().flatMap((one) => one[sort]),
      );
      expect.soft(unnamed, file).toEqual([]);
      const isBlocked = verdicts.flat().some((one) => one.isBlocked);
      const compared = unnamed![0] ? 'unnamed' : named![0] ? 'named' : 'same';
      const sort = verdicts.flat().length === 0 ? 'idle' : isBlocked ? 'blocked' : compared;
      tally[sort] += 1;
    }
    expect(tally.same).toBeGreaterThan(0);
    if (isFull)
      expect(checkedFigures('reference/import.md', 'tests/integration/drbdImport.test.ts')).toEqual([
        Object.values(tally),
      ]);
  });
});
