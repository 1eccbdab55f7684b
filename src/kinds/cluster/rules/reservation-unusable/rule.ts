import { FenceDevice } from '../../model/elements.ts';
import { reservationProblems } from '../../model/reservationProblems.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/reservation-unusable',
  title: 'SCSI reservations cannot be set up',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy:
    'Select all nodes as fenced servers, and LUNs that are mapped to all nodes as shared disks. Without multipath, use fence_scsi.',
  sources: [{ title: 'fence_scsi(8), devices' }, { title: 'fence_mpath(8), devices' }],
  field: 'diskIds',
  appliesTo: [FenceDevice],
  originFields: ['fence-device.diskIds'],
  check: (device, { paths }) => reservationProblems(device, paths).map((message) => ({ message })),
});
