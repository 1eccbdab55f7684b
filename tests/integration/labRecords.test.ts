import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RecordWriter } from '../../lab/stages/recordWriter.ts';
import { hasTools } from './hasTools.ts';

/** A mount point that every Linux host has and that every user can write to. */
const MOUNT = '/dev/shm';

/** Starts the record server of the lab's guests on the loopback address, and a writer. */
async function startWriting(directory: string) {
  const server = spawn('perl', ['lab/hosts/records.pl', '127.0.0.1', '0']);
  const [greeting] = await once(server.stdout, 'data');
  const writer = new RecordWriter('127.0.0.1', directory, Number(/\d+/.exec(String(greeting))?.[0]));
  const before = readdirSync(MOUNT);
  const files = () =>
    readdirSync(MOUNT)
      .filter((name) => name.startsWith('quorate-lab-') && !before.includes(name))
      .map((name) => join(MOUNT, name));
  const writing = writer.write();
  const stop = () => (writer.stop(), writing);
  onTestFinished(async () => {
    await stop();
    server.kill();
    files().forEach((file) => rmSync(file));
  });
  return { writer, stop, files };
}

test.runIf(hasTools('perl'))('the lab counts acknowledged records that the storage no longer has', async () => {
  const { writer, stop, files } = await startWriting(MOUNT);
  await vi.waitUntil(() => writer.count >= 4, { timeout: 60_000 });
  await stop();
  expect(await writer.countLost()).toBe(0);
  const [file = ''] = files();
  writeFileSync(file, readFileSync(file, 'utf8').replace(/\n[23]\n/g, ''));
  expect(await writer.countLost()).toBe(2);
});

test.runIf(hasTools('perl'))('the record server does not answer where nothing is mounted', async () => {
  const unmounted = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(unmounted, { recursive: true }));
  const { writer } = await startWriting(unmounted);
  expect(await writer.countLost()).toBeUndefined();
  expect(writer.count).toBe(0);
});
