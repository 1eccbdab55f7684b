import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import { Filer } from '../../src/kinds/nas/index.ts';
import { SanController } from '../../src/kinds/san/index.ts';
import type { Guest } from '../hosts/guest.ts';
import type { Image } from '../hosts/images.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { isIpmi } from '../plan/whyUnsupported.ts';
import { run, startDaemon } from '../support/system.ts';
import { startBmc } from './bmc.ts';
import { prepareFilers } from './filer.ts';
import { startIscsiTarget } from './iscsiTarget.ts';

/** The password of all fence devices and arrays. They are reachable only inside the lab's network namespace. */
export const DEVICE_PASSWORD = 'QuorateLabDevice';

const FIRST_BMC_PORT = 9001;

/** The power of all arrays and filers. */
export interface StorageDevices {
  powerOff(): Promise<void>;
  powerOn(): Promise<void>;
}

/** Starts what the bundle expects outside its hosts: a time server, fence devices, arrays and filers. */
export async function startDevices(
  plan: LabPlan,
  guests: readonly Guest[],
  filerImage: Image | undefined,
  runFolder: string,
): Promise<StorageDevices> {
  // -x keeps chronyd from adjusting the clock of this machine.
  const settings = ['local stratum 8', 'allow all', 'cmdport 0', 'bindcmdaddress /', 'pidfile /run/chronyd.pid'];
  startDaemon(['chronyd', '-d', '-x', ...settings], join(runFolder, 'chronyd.log'));
  for (const [at, device] of plan.analysis.index.all(FenceDevice).filter(isIpmi).entries()) {
    const guest = guests.find(({ plan: { id } }) => device.targetIds.includes(id));
    if (guest) await startBmc(device, guest, DEVICE_PASSWORD, FIRST_BMC_PORT + at);
  }
  const startFilers = filerImage ? await prepareFilers(plan, filerImage, runFolder) : () => [];
  const start = async (): Promise<readonly ChildProcess[]> => [
    ...(await startIscsiTarget(plan, runFolder, DEVICE_PASSWORD)),
    ...startFilers(),
  ];
  const { index } = plan.analysis;
  const addresses = new Set([
    ...index.all(Filer).map(({ ip }) => ip),
    ...index.all(SanController).map(({ port }) => port),
  ]);
  let daemons = await start();
  return {
    powerOff: async () => {
      for (const address of addresses) await run(['ip', 'address', 'del', address, 'dev', 'lo']);
      await Promise.all(daemons.filter((daemon) => daemon.kill('SIGKILL')).map((daemon) => once(daemon, 'exit')));
    },
    powerOn: async () => {
      for (const address of addresses) await run(['ip', 'address', 'add', address, 'dev', 'lo']);
      daemons = await start();
    },
  };
}
