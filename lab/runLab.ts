import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startDevices } from './devices/startDevices.ts';
import { Guest } from './hosts/guest.ts';
import type { Image } from './hosts/images.ts';
import { createInitramfs } from './hosts/initramfs.ts';
import { createNetwork } from './hosts/network.ts';
import { createDisks, createLogicalVolumes, createSshConfig } from './hosts/provision.ts';
import { hasKvm } from './hosts/qemuCommand.ts';
import type { Options } from './options.ts';
import type { LabPlan } from './plan/planLab.ts';
import { hasPassed, printReport, type StageResult } from './report.ts';
import { copyBundle, enterSecrets } from './stages/runbook.ts';
import type { Lab, Stage } from './stages/stage.ts';
import { stagesOf } from './stages/stagesOf.ts';
import { LabError, progress, run } from './system.ts';

export const EXIT = { passed: 0, failed: 1, cannotRun: 2, interrupted: 130 } as const;

/** What `--resume` continues from. */
interface SavedRun {
  /** The manifest of the bundle. After a change, the runbook must start again with its first script. */
  readonly manifest: string;
  readonly results: readonly StageResult[];
  /** The guests whose memory was saved, and whether they were in their first boot. */
  readonly firstBoot: Readonly<Record<string, boolean>>;
}

export function savedRunFile(runFolder: string): string {
  return join(runFolder, 'saved.json');
}

/** Boots the guests and runs the stages. Must run in namespaces of its own. Returns the exit code. */
export async function runLab(
  options: Options,
  plan: LabPlan,
  images: readonly Image[],
  interrupted: Promise<void>,
): Promise<number> {
  const folder = options.runFolder;
  const guests = plan.guests.map((guest, at) => new Guest(guest, images[at] as Image, folder));
  const lab: Lab = { plan, guests, folder };
  const manifest = await readFile(join(folder, 'bundle/MANIFEST.sha256'), 'utf8');
  const saved = options.resume ? (JSON.parse(await readFile(savedRunFile(folder), 'utf8')) as SavedRun) : undefined;
  if (saved && saved.manifest !== manifest)
    progress('The bundle has changed, so the runbook starts with its first script.');
  const results = saved?.manifest === manifest ? saved.results.filter(hasPassed) : [];
  const stages = stagesOf(options).filter((stage) => !results.some(({ name }) => name === stage.name));
  const isInterrupted = (work: Promise<unknown>): Promise<boolean> =>
    Promise.race([work.then(() => false), interrupted.then(() => true)]);

  if (await isInterrupted(boot(lab, saved, options))) return EXIT.interrupted;
  const wasInterrupted = await isInterrupted(runStages(lab, stages, results, options.until));
  const finished = [...results];
  const isFailed = !finished.every(hasPassed);
  const isComplete = !isFailed && stages.every((stage) => finished.some(({ name }) => name === stage.name));
  await writeFile(join(folder, 'report.txt'), printReport(finished));
  console.log(`\n${printReport(finished)}`);
  if (isFailed) await collectLogs(lab);
  console.log(`${isComplete ? 'Passed' : isFailed ? 'Failed' : 'Stopped'}. The report and the logs are in ${folder}.`);
  if (options.keep && !wasInterrupted) {
    for (const {
      name,
      plan: { sshAddress },
    } of guests)
      console.log(`${name}: ssh -F ${join(folder, 'ssh_config')} ${sshAddress}`);
    console.log('The guests keep running until you press Ctrl+C.');
    await interrupted;
  }
  if (isComplete) await removeDisks(lab);
  else await saveRun(lab, { manifest, results: finished });
  return isFailed ? EXIT.failed : wasInterrupted ? EXIT.interrupted : EXIT.passed;
}

async function boot(lab: Lab, saved: SavedRun | undefined, { ansible }: Options): Promise<void> {
  const { plan, guests, folder } = lab;
  progress(
    `${saved ? 'Resuming' : 'Booting'} ${guests.map(({ name }) => name).join(', ')} (${hasKvm() ? 'KVM' : 'emulation'})`,
  );
  // The daemons keep their sockets in /run, apart from those of this machine and of other labs.
  await run(['mount', '-t', 'tmpfs', 'lab', '/run']);
  await createNetwork(plan);
  await createSshConfig(folder);
  for (const guest of guests) {
    await createInitramfs(guest, join(folder, 'ssh_key.pub'));
    if (!saved) await createDisks(guest);
  }
  await startDevices(plan, guests, folder);
  await Promise.all(
    guests.map((guest) => {
      const isFirst = saved ? saved.firstBoot[guest.name] : true;
      return guest.start({ isFirst: isFirst === true, isResumed: saved !== undefined && isFirst !== undefined });
    }),
  );
  // From here on, the disks of arrays and filers diverge from the saved guests.
  await rm(savedRunFile(folder), { force: true });
  await Promise.all(guests.map((guest) => guest.monitor('cont')));
  await Promise.all(guests.map((guest) => guest.waitForSsh()));
  if (!saved) {
    await Promise.all(guests.map(createLogicalVolumes));
    await enterSecrets(lab, ({ origin }) => !ansible || origin.type !== 'given');
  }
  await copyBundle(lab);
}

async function runStages(lab: Lab, stages: readonly Stage[], results: StageResult[], until?: string): Promise<void> {
  for (const [at, stage] of stages.entries()) {
    progress(`${stage.name} (${at + 1} of ${stages.length})`);
    const started = Date.now();
    const outcome = await stage.run(lab).then(
      (groups) => ({ groups }),
      (error: unknown) => ({
        groups: [],
        error: error instanceof LabError ? error.message : String((error as Error).stack),
      }),
    );
    const result = { name: stage.name, seconds: Math.round((Date.now() - started) / 1000), ...outcome };
    results.push(result);
    if (!hasPassed(result) || stage.name.startsWith(`${until}-`)) return;
  }
}

async function collectLogs({ guests }: Lab): Promise<void> {
  for (const guest of guests.filter(({ isRunning }) => isRunning)) {
    const { output } = await guest.attempt('journalctl --no-pager --lines 5000; crm_mon -1 -rf', { seconds: 60 });
    await writeFile(join(guest.folder, 'journal.log'), output);
  }
}

async function saveRun({ guests, folder }: Lab, run: Omit<SavedRun, 'firstBoot'>): Promise<void> {
  progress('Saving the guests. To continue, repeat the command with --resume.');
  const running = guests.filter(({ isRunning }) => isRunning);
  // All guests pause at once, so that none of them sees another one fail.
  await Promise.all(running.map((guest) => guest.monitor('stop')));
  await Promise.all(running.map((guest) => guest.save()));
  const firstBoot = Object.fromEntries(running.map((guest) => [guest.name, guest.boot?.isFirst === true]));
  await writeFile(savedRunFile(folder), JSON.stringify({ ...run, firstBoot }));
}

async function removeDisks({ guests, folder }: Lab): Promise<void> {
  await Promise.all(guests.map((guest) => guest.kill()));
  await run(['find', folder, '(', '-name', '*.img', '-o', '-name', '*.qcow2', ')', '-delete']);
}
