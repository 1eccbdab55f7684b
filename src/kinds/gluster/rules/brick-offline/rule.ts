import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { isA } from '#core/model/element.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineFileRule({
  id: 'gluster/brick-offline',
  title: 'GlusterFS reports an offline brick',
  severity: 'warning',
  effect: 'starts-down',
  remedy:
    'Check the filesystem, the log and the firewall port of the brick, and start it with gluster volume start VOLUME force. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Gluster Administration Guide, Monitoring Workload: Displaying Volume Status' }],
  isObserved: true,
  effectOf: (element) => (isA(Brick, element) ? undefined : null),
});
