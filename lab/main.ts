import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { bundleDesign } from '../src/api/bundleDesign.ts';
import { QuorateError } from '../src/api/errors.ts';
import type { BundleEntry } from '../src/bundle/files/bundleEntry.ts';
import { hasCheckpoint } from './checkpoint.ts';
import { ensureFilerImage } from './devices/filer.ts';
import { ensureImage, withFiles, type Image } from './hosts/images.ts';
import { ensurePackageFiles } from './hosts/packageFiles.ts';
import { readOptions, USAGE, type Options } from './support/options.ts';
import { changedDesign } from './plan/changes.ts';
import { labDesign, SUITES } from './plan/labDesign.ts';
import { planLab, type LabPlan } from './plan/planLab.ts';
import { planUpdates } from './plan/updatePlan.ts';
import { missingPrerequisites } from './prerequisites.ts';
import { runRelease } from './release/runRelease.ts';
import { EXIT, runLab, type LabImages } from './runLab.ts';
import { slowedDown } from './support/slowdown.ts';
import { LabError } from './support/system.ts';
import { writeEntries } from './support/writeEntries.ts';

/**
 * The command runs twice. The outer process builds the images, which needs the network. The inner one is the first process
 * of new network, mount and PID namespaces, so the kernel removes all guests, daemons, bridges and mounts when it exits.
 */
const INNER = 'QUORATE_LAB_INNER';
const LOCKED = 75;

async function main(): Promise<number> {
  if (process.argv[2] === '--release') return runRelease(process.argv.slice(3));
  const options = readOptions(process.argv.slice(2), process.env);
  if (!options) {
    console.log(USAGE);
    return EXIT.passed;
  }
  process.env['PATH'] = `${process.env['PATH']}:/usr/sbin:/sbin`;
  const design = labDesign(options);
  const bundle = await bundleDesign(design);
  const plan = planLab(design, changedDesign(design, options.changes));
  const missing = missingPrerequisites(plan, options, process.env['PATH']);
  if (missing.length > 0) throw new LabError(missing.join('\n'));
  checkOptions(options, bundle);
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort());
  const images = await imagesOf(plan, options, stop.signal).catch((error: unknown) =>
    stop.signal.aborted ? undefined : Promise.reject(error),
  );
  if (!images || stop.signal.aborted) return EXIT.interrupted;
  const processId = process.env[INNER];
  if (!processId) return runInNamespaces(options, stop.signal);
  await writeBundle(bundle, options);
  // The outer process closes this pipe to stop the run.
  const interrupted = new Promise<void>((resolve) => process.stdin.on('close', resolve).resume());
  return runLab(options, plan, images, { interrupted, processId });
}

function checkOptions({ until, ansible, resume, runFolder }: Options, bundle: readonly BundleEntry[]): void {
  const steps = bundle.flatMap(({ path }) => /^runbook\/(\d+)-.*\.sh$/.exec(path)?.[1] ?? []);
  if (until !== undefined && (ansible || !steps.includes(until))) {
    throw new LabError(`--until takes one of ${steps.join(', ')}, and cannot be combined with --ansible.`);
  }
  if (resume && !hasCheckpoint(runFolder))
    throw new LabError(`${runFolder} has no checkpoint. Start without --resume.`);
}

async function imagesOf(
  plan: LabPlan,
  { imageFolder, update, added }: Options,
  signal: AbortSignal,
): Promise<LabImages> {
  const images: Image[] = [];
  const suite = SUITES[plan.analysis.design.targetOs] ?? '';
  const updated = update ? planUpdates(plan) : [];
  for (const { id, packageSets } of plan.guests) {
    const image = await withFiles(await ensureImage(imageFolder, suite, packageSets, signal), added, signal);
    for (const { serverId, packages } of updated) if (id === serverId) await ensurePackageFiles(image, packages);
    images.push(image);
  }
  return { guests: images, filer: await ensureFilerImage(plan, imageFolder, signal) };
}

async function runInNamespaces({ runFolder, slowdown }: Options, signal: AbortSignal): Promise<number> {
  await mkdir(dirname(runFolder), { recursive: true });
  const lock = ['flock', '--no-fork', '--nonblock', '--conflict-exit-code', String(LOCKED), `${runFolder}.lock`];
  const namespaces = ['unshare', '--net', '--mount', '--pid', '--kill-child', '--mount-proc'];
  const command = [...lock, ...namespaces, process.execPath, ...process.argv.slice(1)];
  const [program = '', ...args] = slowedDown(['sh', '-c', `${INNER}=$$ exec "$@"`, 'sh', ...command], slowdown);
  const inner = spawn(program, args, {
    stdio: ['pipe', 'inherit', 'inherit'],
    // Ctrl+C must not reach the commands of a stage, which would then be reported as failed.
    detached: true,
  });
  signal.addEventListener('abort', () => inner.stdin.end());
  const [code] = (await once(inner, 'exit')) as [number | null];
  if (code === LOCKED) throw new LabError(`Another run is using ${runFolder}. Specify a different --name.`);
  return code ?? EXIT.failed;
}

async function writeBundle(bundle: readonly BundleEntry[], { runFolder, resume }: Options): Promise<void> {
  await rm(resume ? join(runFolder, 'bundle') : runFolder, { recursive: true, force: true });
  await writeEntries(join(runFolder, 'bundle'), bundle);
}

process.exit(
  await main().catch((error: unknown) => {
    console.error(error instanceof LabError || error instanceof QuorateError ? error.message : error);
    return EXIT.cannotRun;
  }),
);
