import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ISCSI_DRIVER } from '../../lab/prerequisites.ts';
import { LunWriter } from '../../lab/stages/lunWriter.ts';
import { ENVIRONMENT, hasTools } from './hasTools.ts';

const LUN = { iqn: 'iqn.2026-01.org.example:test', lun: 1, initiator: 'iqn.2026-01.org.example:lab' };

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Serves a file with a tgtd of its own on the loopback address. */
async function startTarget(folder: string, file: string): Promise<number> {
  const port = await freePort();
  const env = { ...ENVIRONMENT, TGT_IPC_SOCKET: join(folder, 'control') };
  const daemon = spawn('tgtd', ['--foreground', '--iscsi', `portal=127.0.0.1:${port}`], { env, stdio: 'ignore' });
  onTestFinished(() => void daemon.kill('SIGKILL'));
  const tgtadm = (mode: string, operation: string, ...args: string[]): number | null =>
    spawnSync('tgtadm', ['--lld', 'iscsi', '--mode', mode, '--op', operation, '--tid', '1', ...args], { env }).status;
  await vi.waitUntil(() => tgtadm('target', 'new', '--targetname', LUN.iqn) === 0, { timeout: 120_000 });
  expect(tgtadm('logicalunit', 'new', '--lun', '1', '--backing-store', file)).toBe(0);
  expect(tgtadm('target', 'bind', '--initiator-name', LUN.initiator)).toBe(0);
  return port;
}

test.runIf(hasTools('tgtd', 'qemu-io') && existsSync(ISCSI_DRIVER))(
  'the initiator of the lab counts acknowledged sectors that the LUN no longer has',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'lun.img');
    writeFileSync(file, Buffer.alloc(4 << 20));
    const writer = new LunWriter('127.0.0.1', LUN, folder, await startTarget(folder, file));
    const writing = writer.write();
    await vi.waitUntil(() => writer.count >= 4, { timeout: 120_000 }).finally(() => writer.stop());
    await writing;
    expect(await writer.countLost()).toBe(0);
    const descriptor = openSync(file, 'r+');
    writeSync(descriptor, Buffer.alloc(1024), 0, 1024, 2 * 512);
    closeSync(descriptor);
    expect(await writer.countLost()).toBe(2);
  },
);
