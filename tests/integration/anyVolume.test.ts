import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { designNear, SOUND_VOLUMES } from '../arbitraries/nearDesign.ts';
import { onThisSystem } from '../hosts/onThisSystem.ts';
import { openLab, type Lab } from '../hosts/lab.ts';
import { removeFolder, writeConfigs } from './bundleFolder.ts';
import { hasTools } from './hasTools.ts';

/** Designs without errors that are set up on machines; each takes some twenty seconds. */
const RUNS = 30;

const soundVolume = designNear(SOUND_VOLUMES).filter(
  (design) => !engine.analyze(design).findings.some(isBlocking) && scriptsOf(design).length > 0,
);

function scriptsOf(design: Design): readonly string[] {
  const files = generator.configs(engine.analyze(design));
  return files.map(({ path }) => path).filter((path) => path.startsWith('gluster/setup-') && path.endsWith('.sh'));
}

/** Runs the scripts of the bundle on machines of its own, in the order that its words ask for; gives what went wrong. */
async function setUp(design: Design, lab: Lab): Promise<string> {
  const folder = writeConfigs(onThisSystem(design));
  try {
    const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
    const peers = readdirSync(join(folder, 'hosts')).filter((host) =>
      existsSync(join(folder, 'hosts', host, 'gluster-prepare.sh')),
    );
    // A server without an address in the design has one already, and DNS knows it.
    const unnumbered = peers.filter((host) => !existsSync(join(folder, 'hosts', host, 'addresses')));
    const dns = new Map(unnumbered.map((host, at) => [host, `198.18.0.${at + 1}`]));
    const names = [...dns].map(([host, address]) => `${address} ${host}\n`).join('');
    for (const host of peers) {
      const own = (path: string): string => read(`hosts/${host}/${path}`);
      await boot(lab, host, own, { addresses: dns.get(host) ?? own('addresses'), names: own('etc/hosts') + names });
    }
    for (const host of peers) {
      const script = read(`hosts/${host}/gluster-prepare.sh`);
      // There is no systemd in a machine; enabling the daemon starts it.
      const { code, output } = await lab.run(host, `systemctl() { glusterd; }\n${script}`, 120);
      if (code !== 0) return `${host}: ${output}`;
    }
    for (const path of scriptsOf(design)) {
      const script = read(path);
      const [, first = ''] = /Run it once on (\S+);/.exec(script) ?? [];
      const { code, output } = await lab.run(first, script, 180);
      if (code !== 0) return `${path}: ${output}`;
    }
    return '';
  } finally {
    removeFolder(folder);
  }
}

async function boot(lab: Lab, host: string, read: (path: string) => string, { addresses, names }): Promise<void> {
  const [address = '', ...others] = addresses.trim().split('\n');
  await lab.add(host, address, names);
  for (const other of others) await lab.run(host, `ip addr add ${other}/24 dev eth0`);
  // In place of a router: an address outside its subnet is only a warning, because it can be routed.
  await lab.run(host, 'ip route replace default dev eth0');
  await lab.put(host, '/etc/glusterfs/glusterd.vol', read('etc/glusterfs/glusterd.vol'));
  for (const device of new Set(read('gluster-prepare.sh').match(/\/dev\/(?!null)[\w./-]+/g))) {
    await lab.run(host, `mkdir -p "$(dirname ${device})"`);
    await lab.addDisk(host, device);
  }
}

describe.skipIf(!hasTools('glusterd', 'mkfs.xfs', 'mkfs.btrfs', 'unshare', 'nsenter'))('any volume', () => {
  test('that has no error is made by a real glusterd', { timeout: RUNS * 120_000 }, async () => {
    await fc.assert(
      fc.property(soundVolume, async (design) => {
        const lab = await openLab();
        try {
          expect(await setUp(design, lab)).toBe('');
        } finally {
          await lab.close();
        }
      }),
      { numRuns: RUNS, endOnFailure: true },
    );
  });
});
