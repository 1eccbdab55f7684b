import { linesOf, type ConfigFragment, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { TargetOs } from '#core/model/design.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { SbdPlan } from './planSbd.ts';
import { sbdScript } from './sbdScript.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';

/** The seconds that SBD waits for its disks before its start delay begins (sbd(8), -s), and a margin. */
const DISK_WAIT = 120 + 45;

/** The SBD configuration of all nodes, and the script that initializes its disks. Empty without SBD. */
export function sbdFiles({ sbd, members }: ClusterPlan, folder: string, targetOs: TargetOs): readonly ConfigFragment[] {
  if (!sbd) return [];
  const own = [file(variablesPath(targetOs), variables(sbd)), ...startTime(sbd)];
  const script = file(`${folder}/sbd-disks.sh`, sbdScript(sbd));
  return [
    ...members.flatMap(({ member }) => own.map((fragment) => ({ hostId: member.serverId, ...fragment }))),
    ...(sbd.disks.length > 0 ? [{ ...script, executable: true }] : []),
  ];
}

/** The path of the sbd service's environment file. Debian and Ubuntu use a different folder (sbd(8), ENVIRONMENT). */
function variablesPath(targetOs: TargetOs): string {
  return `${TARGET_SYSTEMS[targetOs].defaultsFolder}/sbd`;
}

/**
 * The SBD environment (sbd(8)), identical on all nodes. With disks, a rebooted node delays its start until the other
 * nodes have finished fencing it.
 */
function variables({ device, disks, watchdogDevice, timings }: SbdPlan): readonly ConfigLine[] {
  const values = {
    ...(disks.length === 0 ? {} : { SBD_DEVICE: disks.join(';') }),
    SBD_PACEMAKER: 'yes',
    SBD_STARTMODE: 'always',
    SBD_DELAY_START: disks.length === 0 ? 'no' : 'yes',
    SBD_WATCHDOG_DEV: watchdogDevice,
    SBD_WATCHDOG_TIMEOUT: String(timings.watchdog),
    SBD_TIMEOUT_ACTION: 'flush,reboot',
  };
  const lines = Object.entries(values).map(([name, value]) => `${name}=${quoteShell(value)}`);
  return linesOf(lines.join('\n'), device.id, ...(device.diskIds ?? []));
}

/** Extends the systemd start timeout to cover SBD's wait for its disks and its start delay. */
function startTime({ device, disks, timings }: SbdPlan): readonly ConfigFragment[] {
  if (disks.length === 0) return [];
  const lines = linesOf(`[Service]\nTimeoutStartSec=${DISK_WAIT + timings.wait}`, device.id);
  return [file('etc/systemd/system/sbd.service.d/start.conf', lines)];
}

function file(path: string, lines: readonly ConfigLine[]): ConfigFragment {
  return { path, lines, exclusive: true };
}
