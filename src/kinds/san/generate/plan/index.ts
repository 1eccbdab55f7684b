import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { isA } from '#core/model/element.ts';
import { printSize } from '#core/model/size.ts';
import { quoteShell } from '#formats/shell.ts';
import { Filesystem, volumeGroupOn } from '#kinds/common/index.ts';
import type { ChangeContext, ChangePart, ChangeSide, ElementChange, Procedure } from '#kinds/contract/kindPlanner.ts';
import { Initiator, Lun, SanArray, SanController } from '../../model/elements.ts';
import { loginSteps } from './loginSteps.ts';
import { requirePossible } from './requirePossible.ts';

const GROW_COMMANDS: Readonly<Record<string, string>> = {
  xfs: 'xfs_growfs',
  gfs2: 'gfs2_grow',
  ocfs2: 'tunefs.ocfs2 -S',
};

/** The script does not log in to an array, so every change is manual. New and grown LUNs, and iSCSI sessions, have instructions and a test. */
export function plan(context: ChangeContext): ChangePart {
  const { before, after } = context;
  requirePossible(context);
  const logins = loginSteps(context);
  const grown = after.index
    .all(Lun)
    .filter(({ id, size = 0 }) => size > (before.index.find(Lun, id)?.size ?? Infinity));
  return {
    steps: [...grown.map((lun) => growStep(lun, after)), ...logins],
    handles: ({ id }, field) =>
      (field === 'size' && grown.some((lun) => lun.id === id)) ||
      (field === 'port' && logins.some(({ elementIds }) => elementIds.includes(id))) ||
      (field === 'targetName' &&
        after.index
          .by(SanController, 'arrayId', id)
          .some((one) => logins.some(({ elementIds }) => elementIds.includes(one.id)))),
    handlesFile: () => false,
    procedureFor: (change) =>
      isA(Lun, change.after) && !change.before ? creationOf(change.after, after) : pathProcedure(change),
  };
}

/** The other changes that take paths away from a host. */
function pathProcedure({ after: element, fields }: ElementChange): Procedure | undefined {
  const has = (pattern: RegExp): boolean => fields.some((field) => pattern.test(field));
  if (isA(SanController, element) && has(/^port$/))
    return {
      text: 'Change one fabric at a time: its port and its zones. Then run rescan-scsi-bus.sh on each host, and go on only when multipath -ll shows all paths as active and ready.',
    };
  const needsLogin =
    (isA(Initiator, element) && has(/^wwn$/)) ||
    (isA(SanArray, element) && has(/^authentication$/)) ||
    (isA(Lun, element) && has(/^(?:number|otherNumbers)$/));
  if (!needsLogin) return undefined;
  return {
    text: 'A host keeps its sessions and devices until it logs in again, and then loses all paths if the array disagrees. Take one host at a time out of its cluster, and stop what uses the LUNs there. For iSCSI, log out with iscsiadm -m node -T TARGET --logout. Change the host and its mapping on the array. Then restart iscsid and run iscsi-initiator.sh from the bundle of the target, or reboot a Fibre Channel host. Bring it back when multipath -ll shows all paths. If the array has one setting for all hosts, stop them all first.',
  };
}

function deviceOf({ id }: Lun, { paths }: ChangeSide): string {
  const path = paths.systemPath(id, paths.reaches(id)[0] ?? '');
  return path?.scsi?.device ?? path?.device ?? '';
}

function creationOf(lun: Lun, side: ChangeSide): Procedure {
  const [group, device] = [volumeGroupOn(lun), quoteShell(deviceOf(lun, side))];
  const layers = [
    ...(group === '' ? [] : [`the volume group ${group} with its logical volumes`]),
    ...side.index.by(Filesystem, 'backingId', lun.id).map(({ fsType }) => `the ${fsType} filesystem`),
  ];
  const create = ` On one host, create ${layers.join(' and ')}, and leave them inactive.`;
  return {
    text: `Create ${lun.name} on the array, and map it. On each host, edit multipath.conf if it changes, and run rescan-scsi-bus.sh and multipathd reconfigure.${layers.length > 0 ? create : ''}`,
    check: {
      test: layers.length > 0 ? `blkid -p ${device} >/dev/null` : `[ -b ${device} ]`,
      hostIds: side.paths.reaches(lun.id),
    },
  };
}

function growStep(lun: Lun, side: ChangeSide): ChangeStep {
  const { id, name, size = 0 } = lun;
  const device = deviceOf(lun, side);
  const commands = [
    ...(volumeGroupOn(lun) === '' ? [] : [`pvresize ${device}`, 'lvextend for each logical volume that is to grow']),
    ...new Set(side.index.by(Filesystem, 'backingId', id).map(({ fsType }) => GROW_COMMANDS[fsType] ?? 'resize2fs')),
  ];
  const map = device.startsWith('/dev/mapper/') ? `, then multipathd resize map ${device.split('/').at(-1)}` : '';
  return manualStep('first', {
    title: `Grow ${name} to ${printSize(size)} by hand`,
    explanation: `This interrupts nothing. Grow the LUN on the array. On each host, run rescan-scsi-bus.sh --resize${map}.${commands.length > 0 ? ` On a host that uses it, run ${commands.join(', then ')}.` : ''}`,
    hostIds: side.paths.reaches(id),
    outcome: 'partial',
    check: `[ "$(blockdev --getsize64 ${quoteShell(device)})" -ge ${size} ]`,
    elementIds: [id],
  });
}
