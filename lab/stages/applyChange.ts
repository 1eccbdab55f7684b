import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readConfigFiles } from '../../src/api/importFiles.ts';
import type { Plan } from '../../src/bundle/plan/plan.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { describeDifference, findDifferences, type DiffInput } from '../../src/engine/findDifferences.ts';
import collectScript from '../../src/import/config/collect.sh?raw';
import { Mount } from '../../src/kinds/common/index.ts';
import { GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { planChange } from '../../src/plan/planChange.ts';
import type { Guest } from '../hosts/guest.ts';
import { changedDesign, CHANGES } from '../plan/changes.ts';
import { planLab } from '../plan/planLab.ts';
import type { ChangeName } from '../support/changeNames.ts';
import { attempt, LabError, outputOf, progress, waitFor, type RunResult } from '../support/system.ts';
import { writeEntries } from '../support/writeEntries.ts';
import { recordChecks, RecordWriter, TIMEOUT_MS } from './recordWriter.ts';
import { replaceServer } from './replaceServer.ts';
import { guestOf, type Check, type Lab, type Report } from './stage.ts';

const APPLY_SECONDS = 3600;

/** A cluster property that no design of the lab sets. */
const BY_HAND = 'cluster-recheck-interval';

/** How long a step runs before the script is killed. */
const KILL_AFTER_MS = 5000;

/** A client of an earlier change, whose records must survive the later changes and faults. */
export interface Written {
  readonly writer: RecordWriter;
  readonly change: ChangeName;
}

interface ChangeRun {
  readonly name: ChangeName;
  /** The changes that the hosts have already. Before the first one, the script must refuse a change that was made by hand. */
  readonly earlier: readonly ChangeName[];
  /** The clients of this change are added. */
  readonly written: Written[];
}

/**
 * Changes the running hosts as a user would, while clients write: collects and imports their configuration, edits the
 * imported or the deployed design, and runs the plan.
 */
export async function applyChange(lab: Lab, { name, earlier, written }: ChangeRun, report: Report): Promise<void> {
  const change = CHANGES[name];
  const folder = join(lab.folder, 'changes', name);
  await rm(folder, { recursive: true, force: true });
  const collected = await collect(lab, join(folder, 'before'));
  const deployed = changedDesign(lab.plan.analysis.design, earlier);
  const current = change.isFromDesign ? { design: deployed, isConfig: false } : collected;
  const target = change.edit(current.design);
  await writeFile(join(folder, 'target.quorate.json'), printDesign(target));
  const replaced = lab.guests.filter((guest) => guest.name === change.replacedHost?.(deployed));
  const plan = planOf(current, target, replaced);
  await writeEntries(join(folder, 'plan'), plan.files);

  const writers = recordWriters(lab, deployed);
  const paths = recordWriters(lab, changedDesign(deployed, [name])).map(({ mountPoints }) => mountPoints);
  const own = writers.map((writer, at) => ({ writer, from: writer.mountPoints[0], to: paths[at] ?? [] }));
  const areWriting = (): boolean => writers.every(({ isWriting }) => isWriting);
  for (const { writer, to } of own) writer.mountPoints = [...new Set([...writer.mountPoints, ...to])];
  for (const writer of writers) void writer.write();
  try {
    await waitFor('the first records', 120, areWriting);
    for (const guest of replaced) await replaceServer(lab, guest);
    await waitFor('records on the surviving server', 300, areWriting);
    if (earlier.length === 0) report({ title: 'A change by hand', checks: await driftChecks(lab, folder, replaced) });
    const started = Date.now();
    const stepStarts: number[] = [];
    const onLine = (line: string): void => {
      const number = /^Step (\d+) of /.exec(line)?.[1];
      if (number !== undefined) stepStarts[Number(number) - 1] ??= Date.now();
      progress(`  ${line}`);
    };
    const killed = change.killedIn ? [await killScript(lab, folder, change.killedIn, onLine)] : [];
    outputOf(await runScript(lab, folder, onLine), 'apply.sh');
    const ended = Date.now();
    await waitFor('records after the plan', 120, areWriting);
    const steps = plan.steps.map(({ title, impact }, at): Check => {
      const [from = started, to = ended] = stepStarts.slice(at);
      const seconds = Math.max(...writers.map((one) => one.outageSince(from, to)));
      const observed = seconds * 1000 < TIMEOUT_MS ? 'no outage' : `${seconds.toFixed(0)} s`;
      // A service that a step has stopped stays stopped during the following ones.
      const mayPause = plan.steps.slice(0, at + 1).some((step) => step.impact === 'interrupts');
      return { subject: `${title} (${impact})`, ...(!mayPause && { expected: 'no outage' }), observed };
    });
    for (const { writer, from, to } of own) {
      for (const old of written) if (old.writer.mountPoints[0] === from) old.writer.mountPoints = to;
      writer.mountPoints = to;
    }
    const records = await Promise.all(writers.map((writer) => recordChecks(writer, started)));
    report({ title: 'The plan', checks: [...killed, ...steps, ...records.flat()] });
  } finally {
    for (const writer of writers) writer.stop();
  }
  // The client of a GlusterFS volume uses the address of one server, which a fault may kill.
  const floating = writers.filter(({ ip }) => lab.plan.writers.some((one) => one.ip === ip));
  written.push(...floating.map((writer) => ({ writer, change: name })));
  const rest = change.cleanUp?.(current.design);
  if (rest) await lab.guests.find((guest) => guest.name === rest.host)?.run(rest.command);
  // A drawn design can differ from the hosts before the change too, as in the sizes of the lab's disks.
  const known = change.isFromDesign ? differencesOf(deployed, collected) : [];
  const differences = differencesOf(target, await collect(lab, join(folder, 'after')));
  const observed = differences.filter((one) => !known.includes(one)).join(' ') || 'none';
  report({
    title: 'Collected again',
    checks: [{ subject: 'Differences from the target', expected: 'none', observed }],
  });
}

function differencesOf(design: Design, hosts: DiffInput): readonly string[] {
  return findDifferences({ design, isConfig: false }, hosts).map((one) => describeDifference(one, ['target', 'hosts']));
}

/** Runs the script, and kills it with SIGKILL a few seconds into a step. */
async function killScript(lab: Lab, folder: string, title: RegExp, onLine: (line: string) => void): Promise<Check> {
  const killer = new AbortController();
  const watch = (line: string): void => {
    if (line.startsWith('Step ') && title.test(line)) setTimeout(() => killer.abort(), KILL_AFTER_MS);
    onLine(line);
  };
  const result = await runScript(lab, folder, watch, killer.signal);
  const wasKilled = killer.signal.aborted;
  if (!wasKilled) outputOf(result, 'apply.sh');
  progress('  apply.sh is run again.');
  return { subject: 'apply.sh was killed midway, and run again', expected: 'yes', observed: wasKilled ? 'yes' : 'no' };
}

async function collect({ guests }: Lab, folder: string): Promise<DiffInput> {
  const files = await Promise.all(
    guests.map(async (guest) => ({
      path: `${guest.name}.txt`,
      content: await guest.run('sh', { input: collectScript }),
      executable: false,
    })),
  );
  await writeEntries(folder, files);
  return { ...readConfigFiles(files), isConfig: true };
}

function planOf(current: DiffInput, target: Design, replaced: readonly Guest[]): Plan {
  const result = planChange(current, target, { replaced: replaced.map(({ name }) => name) });
  if (!result.ok) throw new LabError(`There is no plan: ${result.error.problems.map((one) => one.message).join(' ')}`);
  const manual = result.value.steps.filter(({ impact }) => impact === 'manual').map(({ title }) => title);
  if (manual.length > 0) throw new LabError(`The lab cannot do the manual steps: ${manual.join('; ')}.`);
  if (result.value.steps.length === 0) throw new LabError('The plan has no steps.');
  return result.value;
}

/** A client for each virtual IP address with a mount, and one for each GlusterFS volume on a host that mounts it. */
function recordWriters(lab: Lab, design: Design): readonly RecordWriter[] {
  const { writers, analysis } = planLab(design);
  const mounts = analysis.index
    .all(GlusterVolume)
    .flatMap(({ id }) => analysis.index.by(Mount, 'sourceId', id)[0] ?? []);
  return [
    ...writers.flatMap(({ ip, place }) => ('path' in place ? new RecordWriter(ip, place.path) : [])),
    ...mounts.map(({ serverId, path }) => new RecordWriter(guestOf(lab, serverId).plan.sshAddress, path)),
  ];
}

async function driftChecks(lab: Lab, folder: string, replaced: readonly Guest[]): Promise<readonly Check[]> {
  const node = lab.guests.find((guest) => guest.plan.isClusterNode && !replaced.includes(guest));
  if (!node) return [];
  await node.run(`crm_attribute --name ${BY_HAND} --update 11min`);
  const { ok, output } = await runScript(lab, folder, () => undefined);
  await node.run(`crm_attribute --name ${BY_HAND} --delete`);
  const yesOrNo = (isTrue: boolean): string => (isTrue ? 'yes' : 'no');
  return [
    { subject: 'apply.sh refuses', expected: 'yes', observed: yesOrNo(!ok && !output.includes('Step 1 of')) },
    { subject: `It names ${BY_HAND}`, expected: 'yes', observed: yesOrNo(output.includes(BY_HAND)) },
  ];
}

async function runScript(
  { guests, folder: runFolder }: Lab,
  folder: string,
  onLine: (line: string) => void,
  signal?: AbortSignal,
): Promise<RunResult> {
  const aliases = guests.map(({ name, plan }) => `Host ${name}\nHostName ${plan.sshAddress}\n`).join('');
  const config = join(folder, 'ssh_config');
  await writeFile(config, `Include ${join(runFolder, 'ssh_config')}\n${aliases}`);
  // The image has the package of the added service, so the service has been running since the last boot.
  // The guests have no firewall, and a plan cannot close the ports of an imported cluster on a new node.
  const command = [
    'env',
    'CONFIRM=nginx open-ports',
    `QUORATE_SSH=ssh -F ${config}`,
    join(folder, 'plan/apply.sh'),
    '--yes',
  ];
  return attempt(command, {
    seconds: APPLY_SECONDS,
    log: join(folder, 'apply.log'),
    onLine,
    ...(signal && { signal }),
  });
}
