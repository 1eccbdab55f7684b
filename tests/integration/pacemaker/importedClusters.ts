import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { simulateDesign } from '../../../src/api/simulateDesign.ts';
import { markRepaired } from '../../../src/core/edits/markRepaired.ts';
import type { Design } from '../../../src/core/model/design.ts';
import { isA } from '../../../src/core/model/element.ts';
import type { CibPrimitive } from '../../../src/formats/pacemaker/cib.ts';
import { Cluster } from '../../../src/kinds/cluster/index.ts';
import { importedCibOf, type ImportedCib } from '../../../src/kinds/cluster/model/importedCib.ts';
import type { Mount, Service } from '../../../src/kinds/common/index.ts';

/** Runs crm_simulate on a CIB. Returns its output and the CIB after the transition, or undefined if it refuses the file. */
export function crmSimulate(cib: string, ...args: string[]): { output: string; cib: string } | undefined {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-simulate-'));
  try {
    const [input, saved] = [join(folder, 'in.xml'), join(folder, 'out.xml')];
    writeFileSync(input, cib);
    const run = spawnSync('crm_simulate', ['-x', input, '-S', '-O', saved, '--output-as=xml', ...args], {
      encoding: 'utf8',
      maxBuffer: 1e8,
      env: { ...process.env, TMPDIR: folder },
    });
    return run.stdout.includes('<revised_cluster_status>')
      ? { output: run.stdout, cib: readFileSync(saved, 'utf8') }
      : undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs transitions until nothing changes. */
export function settle(cib: string, ...args: string[]) {
  let run = crmSimulate(cib, ...args);
  for (let round = 0; run && round < 3 && /<rsc_action action="(?!leave)/.test(run.output); round += 1)
    run = crmSimulate(run.cib);
  return run;
}

/** The nodes on which each primitive is active after the transition. */
export function activeNodes(output: string): Map<string, string[]> {
  const found = new Map<string, string[]>();
  const status = output.slice(output.indexOf('<revised_cluster_status>'));
  for (const [, id, body] of status.matchAll(/<resource id="([^":]+)(?::\d+)?"[^>]*[^/]>([^]*?)<\/resource>/g))
    found.set(id!, [
      ...(found.get(id!) ?? []),
      ...[...body!.matchAll(/<node name="([^"]+)"/g)].map((match) => match[1]!),
    ]);
  return found;
}

export interface Outcome {
  readonly event: string;
  readonly verdict: 'agrees' | 'tie' | 'disagrees';
  readonly caveats: string[];
  readonly differences: string[];
}

const attribute = (id: string, name: string, value: number): string =>
  `<nvpair id="${id}" name="${name}" value="${value}"/>`;

/**
 * crm_simulate runs no agents, so this sets what DRBD and the link monitors would: a promotion score where DRBD has not been running,
 * and the attribute of a working link.
 */
export function withAgentAttributes(cib: string, imported: ImportedCib): string {
  const primitives = imported.resources.filter((one) => one.form === 'primitive');
  const parameter = (one: CibPrimitive, name: string) =>
    one.parameters.findLast((option) => option.name === name)?.value;
  const pairsFor = (node: string, at: number): string =>
    primitives
      .flatMap((one, index) => {
        const stated = (name: string, where?: string) =>
          imported.status?.attributes.some((a) => a.name.replace(/:\d+$/, '') === name && (!where || a.node === where));
        const id = `set-${at}-${index}`;
        if (one.agent.type === 'drbd' && one.agent.standard === 'ocf') {
          const name = `master-${one.id}`;
          const isRunning = imported.status?.running.some((r) => r.id === one.id && r.node === node);
          return stated(name, node) || (isRunning && stated(name)) ? [] : attribute(id, name, 10_000);
        }
        if (!/^(pingd?|ethmonitor)$/.test(one.agent.type)) return [];
        const name =
          parameter(one, 'name') ??
          (one.agent.type === 'ethmonitor' ? `ethmonitor-${parameter(one, 'interface')}` : 'pingd');
        const hosts = parameter(one, 'host_list')?.match(/\S+/g)?.length ?? 1;
        return stated(name, node) ? [] : attribute(id, name, hosts * (Number(parameter(one, 'multiplier')) || 1));
      })
      .join('');
  let count = 0;
  return cib.replace(/<node\s([^>]*?)(\/?)>/g, (tag, attributes: string, closed: string) => {
    const pairs = pairsFor(/uname="([^"]*)"/.exec(attributes)?.[1] ?? '', (count += 1));
    return pairs
      ? `<node ${attributes}><instance_attributes id="set-${count}">${pairs}</instance_attributes>${closed && '</node>'}`
      : tag;
  });
}

/** Compares the simulation of an imported CIB with crm_simulate: with all nodes up, and with each node lost. */
export function compareWithPacemaker(cib: string, design: Design): Outcome[] {
  const elements = Object.values(design.elements);
  const cluster = elements.find((element) => isA(Cluster, element));
  const imported = cluster && importedCibOf(cluster);
  if (!imported) return [];
  const nodes = new Map<string, string>(imported.nodes.map(({ serverId, name }) => [serverId, name]));
  const up = [...nodes.values()].flatMap((name) => ['--node-up', name]);
  const healthy = settle(withAgentAttributes(cib, imported), ...up, '--quorum', 'true');
  if (!healthy) return [];
  const primitivesOf = (element: Mount | Service): string[] =>
    imported.resources
      .filter((one) => one.form === 'primitive')
      .filter(({ id, agent, parameters, at }) => {
        if (element.type === 'service') return id === element.name;
        const directory = parameters.findLast(({ name }) => name === 'directory')?.value;
        return (
          agent.type === 'Filesystem' &&
          at?.line === element.imported?.line &&
          directory?.replace(/(?<=.)\/$/, '') === element.path
        );
      })
      .map(({ id }) => id);
  // crm_simulate brings all nodes up, and every start succeeds. Without a catalog, the fail counts and scores stay, as they do for it.
  const repaired = markRepaired(design, new Map());
  let before = new Map<string, string[]>();
  let state = healthy;
  return [undefined, ...nodes.keys()].flatMap((lostId): Outcome[] => {
    const lost = lostId && nodes.get(lostId)!;
    const { placements, caveats } = simulateDesign(repaired, lostId ? { fail: [lostId] } : {});
    const ours = new Map<string, string[]>();
    for (const { elementId, serverIds } of placements)
      for (const id of primitivesOf(design.elements[elementId] as Mount | Service))
        ours.set(id, [...(ours.get(id) ?? []), ...serverIds.map((one) => nodes.get(one)!)]);
    const differencesTo = (output: string): string[] => {
      const theirs = activeNodes(output);
      return [...ours].flatMap(([id, on]) => {
        const [a, b] = [on, theirs.get(id) ?? []].map((list) =>
          [...new Set(list)].sort((x, y) => (x < y ? -1 : 1)).join(),
        );
        return a === b ? [] : `${id}: ${a || 'stopped'}, but ${b || 'stopped'} in Pacemaker`;
      });
    };
    const event = lost ? ['--node-fail', lost, '--quorum', String(nodes.size > 1)] : [];
    const run = lost ? settle(state.cib, ...event) : healthy;
    if (!run) return [];
    const differences = differencesTo(run.output);
    let verdict: Outcome['verdict'] = differences.length === 0 ? 'agrees' : 'disagrees';
    if (verdict === 'disagrees') {
      // It is a tie if one point for our choice makes Pacemaker agree.
      const moved = [...ours].filter(([id, on]) => on.length === 1 && (!lost || before.get(id)?.[0] !== on[0]));
      const nudges = moved.map(
        ([id, [node]], at) => `<rsc_location id="nudge-${lostId}-${at}" rsc="${id}" node="${node}" score="1"/>`,
      );
      const nudged = (text: string): string =>
        text
          .replace(/<constraints\s*\/>/, '<constraints></constraints>')
          .replace('</constraints>', `${nudges.join('')}</constraints>`);
      const again = lost
        ? settle(nudged(state.cib), ...event)
        : settle(nudged(withAgentAttributes(cib, imported)), ...up, '--quorum', 'true');
      const activeBefore = activeNodes(run.output);
      const startsNothing = [...ours].every(([id, on]) => on.length === (activeBefore.get(id) ?? []).length);
      if (again && startsNothing && differencesTo(again.output).length === 0) {
        verdict = 'tie';
        // The losses start from the same state on both sides.
        if (!lost) state = { ...again, cib: again.cib.replace(/<rsc_location id="nudge-[^>]*>/g, '') };
      }
    }
    if (!lost) before = ours;
    return [
      {
        event: lost ? `${lost} lost` : 'all nodes up',
        verdict,
        caveats: caveats.map(({ message }) => message),
        differences,
      },
    ];
  });
}
