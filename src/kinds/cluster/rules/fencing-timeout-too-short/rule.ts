import { patchElement } from '#core/edits/edit.ts';
import { FenceDevice } from '../../model/elements.ts';
import { shortFencingTimeout } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fencing-timeout-too-short',
  title: 'Fencing timeout not longer than the SBD wait time',
  severity: 'warning',
  remedy:
    'Set the fencing timeout to at least 1.2 times the SBD wait time, or leave it empty. Raise or remove an extra property or agent parameter that replaces it.',
  sources: [{ title: 'sbd(8), Pacemaker CIB integration' }, { title: 'pacemaker-fenced(7), pcmk_reboot_timeout' }],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.fencingTimeout', 'fence-device.sbdWait'],
  check(device, { index }) {
    const short = shortFencingTimeout(device, index);
    if (!short) return [];
    return [
      {
        message: `${device.name} needs ${short.wait} seconds to fence a node, but ${short.option} is ${short.seconds} seconds. Fencing can time out, which blocks the failover.`,
        fix: short.isExtra
          ? undefined
          : {
              label: `Use the default fencing timeout for ${device.name}`,
              edit: (design) => patchElement(design, device.id, { fencingTimeout: undefined }),
            },
      },
    ];
  },
});
