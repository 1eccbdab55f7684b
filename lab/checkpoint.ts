import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { storageFolder } from './devices/storageFolder.ts';
import type { Guest } from './hosts/guest.ts';
import type { StageResult } from './report.ts';
import type { History, Lab } from './stages/stage.ts';
import { slowdown } from './support/slowdown.ts';
import { LabError, run } from './support/system.ts';

/** The state of a run between two stages. The memory and the disks of the guests are snapshots in their disk images. */
export interface Checkpoint {
  /** The manifest of the bundle. After a change, the runbook must start again with its first script. */
  readonly manifest: string;
  readonly results: readonly StageResult[];
  readonly history: History;
}

/** The prefix of a disk image that was replaced after the checkpoint, whose snapshot it holds. */
const SET_ASIDE = 'replaced-';

export function hasCheckpoint(runFolder: string): boolean {
  return existsSync(fileOf(runFolder));
}

/** The manifest of the bundle that the checkpoint was saved with. Undefined if there is no checkpoint. */
export async function savedManifest(runFolder: string): Promise<string | undefined> {
  if (!hasCheckpoint(runFolder)) return undefined;
  return (JSON.parse(await readFile(fileOf(runFolder), 'utf8')) as Checkpoint).manifest;
}

/** Replaces the previous checkpoint. */
export async function saveCheckpoint({ plan, guests, folder }: Lab, checkpoint: Checkpoint): Promise<void> {
  await rm(fileOf(folder), { force: true });
  // All guests pause at once, so that none of them sees another one fail.
  await Promise.all(guests.map((guest) => guest.monitor('stop')));
  await Promise.all(guests.map((guest) => guest.save()));
  for (const guest of guests) for (const name of await filesOf(guest, SET_ASIDE)) await rm(join(guest.folder, name));
  await copyFolder(storageFolder(folder), `${storageFolder(folder)}.saved`);
  await writeFile(fileOf(folder), JSON.stringify({ ...checkpoint, guests: plan.guests, slowdown: slowdown() }));
  await Promise.all(guests.map((guest) => guest.monitor('cont')));
}

/** Restores the storage of arrays and filers. QEMU restores each guest when it starts. */
export async function restoreCheckpoint({ plan, guests, folder }: Lab): Promise<Checkpoint> {
  const saved = JSON.parse(await readFile(fileOf(folder), 'utf8')) as Checkpoint & {
    readonly guests: unknown;
    readonly slowdown?: number;
  };
  if ((saved.slowdown ?? 1) !== slowdown())
    throw new LabError(`The saved guests need --slowdown ${saved.slowdown ?? 1}.`);
  if (JSON.stringify(saved.guests) !== JSON.stringify(plan.guests)) {
    throw new LabError(
      'The saved guests have other packages, disks or networks. Repeat the options of the first run, or start without --resume.',
    );
  }
  await copyFolder(`${storageFolder(folder)}.saved`, storageFolder(folder));
  for (const guest of guests)
    for (const name of await filesOf(guest, SET_ASIDE))
      await rename(join(guest.folder, name), join(guest.folder, name.slice(SET_ASIDE.length)));
  return saved;
}

/** Keeps the disks of a stopped guest that gets new ones, so that the run can still be resumed. */
export async function setDisksAside(guest: Guest): Promise<void> {
  if ((await filesOf(guest, SET_ASIDE)).length > 0) return;
  for (const name of await filesOf(guest, 'disk'))
    await rename(join(guest.folder, name), join(guest.folder, SET_ASIDE + name));
}

async function filesOf({ folder }: Guest, prefix: string): Promise<readonly string[]> {
  return (await readdir(folder)).filter((name) => name.startsWith(prefix));
}

/** Deletes the checkpoint and all disks of a run. */
export async function removeDisks({ guests, folder }: Lab): Promise<void> {
  await Promise.all(guests.map((guest) => guest.kill()));
  await rm(fileOf(folder), { force: true });
  await run(['find', folder, '-xdev', '(', '-name', '*.img', '-o', '-name', '*.qcow2', ')', '-delete']);
}

function fileOf(runFolder: string): string {
  return join(runFolder, 'checkpoint.json');
}

async function copyFolder(from: string, to: string): Promise<void> {
  await rm(to, { recursive: true, force: true });
  await run(['cp', '--recursive', '--reflink=auto', '--sparse=always', from, to]);
}
