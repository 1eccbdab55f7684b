import type { HealthCheck, RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import { designedPaths } from '../../model/designedPaths.ts';
import type { Lun, SanArray } from '../../model/elements.ts';
import { lunDevice } from '../../model/lunDevice.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import type { SanClient } from '../../model/sanClients.ts';
import { wwidOf } from '../../model/wwidOf.ts';

const OWN_FILE = '/etc/multipath/conf.d/local.conf';

/** Sets up one device per LUN, with the number of paths in the design. */
export function multipathSteps({ server, arrays, luns }: SanClient, index: DesignIndex): readonly RunbookStep[] {
  const used = arrays.filter(hasMultipath);
  return [
    ...(used.length === 0
      ? []
      : [
          otherMapsCheck({ server, luns }),
          {
            phase: 'storage' as const,
            stage: 'multipathd' as const,
            title: 'Start multipathd with the new configuration',
            hostIds: [server.id],
            done: `systemctl is-enabled --quiet multipathd &&
started_after_change multipathd /etc/multipath.conf`,
            // multipath(8) reports unknown settings on standard error and continues without them.
            run: `[ -z "$(multipath -t 2>&1 >/dev/null)" ] || fail 'multipath -t reports errors in /etc/multipath.conf'
systemctl enable multipathd
systemctl restart multipathd`,
            elementIds: used.map(({ id }) => id),
          },
        ]),
    ...luns.flatMap((lun) => {
      const array = arrays.find(({ id }) => id === lun.arrayId);
      return array ? lunSteps(lun, { array, client: { server, arrays, luns }, index }) : [];
    }),
  ];
}

/** Checks that each LUN of a server has all its paths. */
export function pathChecks({ server, arrays, luns }: SanClient, index: DesignIndex): readonly HealthCheck[] {
  return luns.flatMap((lun) => {
    const array = arrays.find(({ id }) => id === lun.arrayId);
    const [device, count] = [lunDevice(lun, index), array ? designedPaths(array, server, index) : 0];
    if (!array || device === undefined || count === 0) return [];
    const command = ['lun_health', lun.alias, device, ...(hasMultipath(array) ? [wwidOf(lun), count] : [])];
    return { subject: 'multipathd', command, hostIds: [server.id], elementIds: [lun.id] };
  });
}

/**
 * The generated multipath.conf blacklists every other WWID, including that of a LUN from which the host boots. The maps are read
 * from sysfs, because multipath-tools may not be installed yet. Files in /etc/multipath/conf.d add to the exceptions.
 */
function otherMapsCheck({ server, luns }: Pick<SanClient, 'server' | 'luns'>): RunbookStep {
  return {
    phase: 'preflight',
    stage: 'other-luns',
    title: 'Check that no other multipath device would be blacklisted',
    requires: `List each multipath device that is not in the design, such as a boot LUN, under blacklist_exceptions in ${OWN_FILE}, with its alias under multipaths. The bundle blacklists all others.`,
    hostIds: [server.id],
    run: String.raw`kept=$(sed -sn '/^\s*blacklist_exceptions/,/^\s*}/p' /etc/multipath/conf.d/*.conf 2>/dev/null |
  sed -nE 's/^\s*wwid\s+"?\^?([^"$]*[^"$ ]).*/\1/p' || true)
others=$(sed -sn 's/^mpath-//p' /sys/block/dm-*/dm/uuid 2>/dev/null |
  grep -vxF -e "$kept" ${luns.map((lun) => `-e ${quoteShell(wwidOf(lun))}`).join(' ')} | paste -sd ' ' || true)
[ -z "$others" ] ||
  fail "the bundle would blacklist these multipath devices: $others. Add each WWID to blacklist_exceptions in ${OWN_FILE}"`,
    elementIds: luns.map(({ id }) => id),
  };
}

interface Sight {
  readonly array: SanArray;
  readonly client: Pick<SanClient, 'server' | 'arrays' | 'luns'>;
  readonly index: DesignIndex;
}

function lunSteps(lun: Lun, { array, client: { server }, index }: Sight): readonly RunbookStep[] {
  const device = lunDevice(lun, index);
  const alias = quoteShell(lun.alias);
  const count = designedPaths(array, server, index);
  if (device === undefined || count === 0) return [];
  // multipath lists a new map before udev has created its device node.
  const exists = `[ -b ${quoteShell(device)} ]`;
  const test = hasMultipath(array)
    ? `${exists} &&
multipath -ll ${alias} | grep -cF ${quoteShell(`${lun.alias} (${wwidOf(lun)}) `)} | grep -qx 1 &&
multipath -ll ${alias} | grep -cF ' active ready ' | grep -qx ${count}`
    : exists;
  const paths = `${count} ${count === 1 ? 'path' : 'paths'}`;
  const common = { hostIds: [server.id], elementIds: [lun.id, array.id], check: test };
  const sizeCheck =
    lun.size === undefined
      ? ''
      : `
[ "$(blockdev --getsize64 ${quoteShell(device)})" -ge ${lun.size} ] ||
  fail ${quoteShell(`${device} is smaller than the ${lun.size} bytes specified in the design`)}`;
  const see = `Check that ${lun.alias} has ${hasMultipath(array) ? paths : 'a block device'}`;
  return [
    {
      ...common,
      phase: 'storage',
      stage: 'luns',
      title: see,
      run: `wait_for 60 ${quoteShell(test)} ${quoteShell(`${device} with ${paths}`)} ||
  fail ${quoteShell(`${device} (LUN ${lun.number} of ${singleLine(array.name)}) is not available with ${paths}. Check multipath -ll and see runbook/01-outside-the-hosts.md`)}${sizeCheck}`,
    },
    {
      ...common,
      phase: 'verify',
      stage: 'luns',
      title: see,
      run: hasMultipath(array) ? `multipath -ll ${alias}` : `lsblk ${quoteShell(device)}`,
    },
  ];
}
