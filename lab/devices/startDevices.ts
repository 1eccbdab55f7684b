import { join } from 'node:path';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import type { Guest } from '../hosts/guest.ts';
import type { Image } from '../hosts/images.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { isIpmi } from '../plan/whyUnsupported.ts';
import { startDaemon } from '../support/system.ts';
import { startBmc } from './bmc.ts';
import { startFilers } from './filer.ts';
import { startIscsiTarget } from './iscsiTarget.ts';

/** The password of all fence devices and arrays. They are reachable only inside the lab's network namespace. */
export const DEVICE_PASSWORD = 'QuorateLabDevice';

const FIRST_BMC_PORT = 9001;

/** Starts what the bundle expects outside its hosts: a time server, fence devices, arrays and filers. */
export async function startDevices(
  plan: LabPlan,
  guests: readonly Guest[],
  filerImage: Image | undefined,
  runFolder: string,
): Promise<void> {
  // -x keeps chronyd from adjusting the clock of this machine.
  const settings = ['local stratum 8', 'allow all', 'cmdport 0', 'bindcmdaddress /', 'pidfile /run/chronyd.pid'];
  startDaemon(['chronyd', '-d', '-x', ...settings], join(runFolder, 'chronyd.log'));
  for (const [at, device] of plan.analysis.index.all(FenceDevice).filter(isIpmi).entries()) {
    const guest = guests.find(({ plan: { id } }) => device.targetIds.includes(id));
    if (guest) await startBmc(device, guest, DEVICE_PASSWORD, FIRST_BMC_PORT + at);
  }
  await startIscsiTarget(plan, runFolder, DEVICE_PASSWORD);
  if (filerImage) await startFilers(plan, filerImage, runFolder);
}
