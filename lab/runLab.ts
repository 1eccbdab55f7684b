import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { removeDisks, restoreCheckpoint, saveCheckpoint } from './checkpoint.ts';
import { loadSoftdog } from './devices/sbd.ts';
import { startDevices } from './devices/startDevices.ts';
import { storageFolder } from './devices/storageFolder.ts';
import { Guest } from './hosts/guest.ts';
import type { Image } from './hosts/images.ts';
import { createInitramfs } from './hosts/initramfs.ts';
import { createNetwork } from './hosts/network.ts';
import { createDisks, createLogicalVolumes, createSshConfig, stepClock } from './hosts/provision.ts';
import { hasKvm } from './hosts/qemuCommand.ts';
import type { Options } from './support/options.ts';
import type { LabPlan } from './plan/planLab.ts';
import { hasPassed, printReport, RESULTS_FILE, type StageResult } from './report.ts';
import { copyBundle, enterSecrets } from './stages/runbook.ts';
import type { CheckGroup, Lab, Stage } from './stages/stage.ts';
import { stagesOf } from './stages/stagesOf.ts';
import { LabError, progress, run } from './support/system.ts';

export const EXIT = { passed: 0, failed: 1, cannotRun: 2, interrupted: 130 } as const;

/** A checkpoint pauses the guests for a few seconds, so it is not saved after a step that is quicker to repeat. */
const CHECKPOINT_SECONDS = 30;

/** How the process that runs the lab is controlled from outside its namespaces. */
export interface Control {
  readonly interrupted: Promise<void>;
  /** The id of a process in the lab's network and mount namespaces, as seen from outside. */
  readonly processId: string;
}

export interface LabImages {
  /** In the order of the plan's guests. */
  readonly guests: readonly Image[];
  readonly filer: Image | undefined;
}

/** Boots the guests and runs the stages. Must run in namespaces of its own. Returns the exit code. */
export async function runLab(options: Options, plan: LabPlan, images: LabImages, control: Control): Promise<number> {
  const folder = options.runFolder;
  const guests = plan.guests.map((guest, at) => new Guest(guest, images.guests[at] as Image, folder));
  const lab: Lab = { plan, guests, folder, history: { events: [], stored: [], failures: [] } };
  const manifest = await readFile(join(folder, 'bundle/MANIFEST.sha256'), 'utf8');
  const saved = options.resume ? await restoreCheckpoint(lab) : undefined;
  Object.assign(lab.history, saved?.history);
  if (saved && saved.manifest !== manifest)
    progress('The bundle has changed, so the runbook starts with its first script.');
  const results = saved?.manifest === manifest ? [...saved.results] : [];
  const stages = stagesOf(options, plan).filter((stage) => !results.some(({ name }) => name === stage.name));

  const isLast = ({ name }: { readonly name: string }): boolean => name.startsWith(`${options.until}-`);
  if (results.some(isLast)) throw new LabError(`The checkpoint is already at or after step ${options.until}.`);

  let saving: Promise<StageResult> | undefined;
  const work = async (): Promise<'Passed' | 'Failed' | 'Stopped'> => {
    const booted = await runStage(lab, { name: 'Boot', run: () => boot(lab, images, options) });
    if (!hasPassed(booted)) results.push(booted);
    for (const [at, stage] of hasPassed(booted) ? stages.entries() : []) {
      progress(`${stage.name} (${at + 1} of ${stages.length})`);
      const result = await runStage(lab, stage);
      results.push(result);
      if (!hasPassed(result)) break;
      if (isLast(stage) || (result.seconds >= CHECKPOINT_SECONDS && at < stages.length - 1)) {
        const checkpoint = { manifest, results: [...results], history: lab.history };
        const outcome = await (saving = runStage(lab, {
          name: 'Checkpoint',
          run: () => saveCheckpoint(lab, checkpoint),
        }));
        if (!hasPassed(outcome)) {
          results.push(outcome);
          break;
        }
      }
      if (isLast(stage)) return 'Stopped';
    }
    return results.every(hasPassed) ? 'Passed' : 'Failed';
  };
  const outcome = await Promise.race([work(), control.interrupted.then(() => 'Interrupted' as const)]);
  // An incomplete checkpoint would leave nothing to resume from.
  await saving;

  await writeFile(join(folder, 'report.txt'), printReport(results));
  await writeFile(join(folder, RESULTS_FILE), JSON.stringify(results));
  console.log(`\n${printReport(results)}`);
  if (outcome === 'Failed') await collectLogs(lab);
  console.log(`${outcome}. The report and the logs are in ${folder}.`);
  if (outcome === 'Interrupted') return EXIT.interrupted;
  if (options.keep) {
    const ssh = `nsenter --target ${control.processId} --net --mount ssh -F ${join(folder, 'ssh_config')}`;
    for (const guest of guests) console.log(`${guest.name}: ${ssh} ${guest.plan.sshAddress}`);
    console.log('The guests keep running until you press Ctrl+C.');
    await control.interrupted;
  }
  if (outcome === 'Passed') await removeDisks(lab);
  return outcome === 'Failed' ? EXIT.failed : EXIT.passed;
}

async function boot(lab: Lab, images: LabImages, { ansible, resume }: Options): Promise<void> {
  const { plan, guests, folder } = lab;
  const names = guests.map(({ name }) => name).join(', ');
  progress(`${resume ? 'Resuming' : 'Booting'} ${names} (${hasKvm() ? 'KVM' : 'emulation'})`);
  // The daemons keep their sockets in /run, apart from those of this machine and of other labs.
  await run(['mount', '-t', 'tmpfs', 'lab', '/run']);
  await createNetwork(plan);
  if (!resume) {
    await mkdir(storageFolder(folder));
    await createSshConfig(folder, guests);
    for (const guest of guests) {
      await createInitramfs(guest, join(folder, 'ssh_key.pub'));
      await createDisks(guest);
    }
  }
  lab.storage = await startDevices(plan, guests, images.filer, folder);
  await Promise.all(guests.map((guest) => guest.start(resume ? 'resumed' : 'first')));
  await Promise.all(guests.map((guest) => guest.monitor('cont')));
  await Promise.all(guests.map((guest) => guest.waitForSsh()));
  if (resume) await Promise.all(guests.map(stepClock));
  else {
    await Promise.all(guests.map((guest) => createLogicalVolumes(guest, plan.analysis.index)));
    await loadSoftdog(plan, guests);
    await enterSecrets(lab, ({ origin }) => !ansible || origin.type !== 'given');
  }
  await copyBundle(lab);
}

async function runStage(lab: Lab, stage: Stage): Promise<StageResult> {
  const started = Date.now();
  const groups: CheckGroup[] = [];
  const failure = await stage
    .run(lab, (group) => groups.push(group))
    .then(
      () => ({}),
      (error: Error) => ({ error: error instanceof LabError ? error.message : String(error.stack) }),
    );
  return { name: stage.name, seconds: Math.round((Date.now() - started) / 1000), groups, ...failure };
}

async function collectLogs({ guests }: Lab): Promise<void> {
  for (const guest of guests.filter(({ isRunning }) => isRunning)) {
    const { output } = await guest.attempt('journalctl --no-pager --lines 5000; crm_mon -1 -rf', { seconds: 60 });
    await writeFile(join(guest.folder, 'journal.log'), output);
  }
}
