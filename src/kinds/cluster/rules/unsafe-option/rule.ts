import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { reportUnsafeOptions, switched, type UnsafeOption } from '#core/rules/unsafeOptions.ts';
import { FloatingAddress, Mount, Service } from '#kinds/common/index.ts';
import { Cluster, FenceDevice } from '../../model/elements.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';
import { hasMeta, pacemakerOf, type WithMeta } from '../pacemakerOf.ts';

const PROPERTIES: readonly UnsafeOption[] = [
  [
    switched('startup-fencing', 'off'),
    'A node that is unreachable at startup is not fenced, although it may be running resources.',
  ],
  [switched('enable-startup-probes', 'off'), 'Pacemaker can start a resource that already runs on another node.'],
  [
    switched('symmetric-cluster', 'off'),
    'A resource runs only on nodes that a location constraint allows, so it may not start or fail over.',
  ],
  [switched('shutdown-lock', 'on'), 'The resources of a node that is shut down do not fail over.'],
];
const COROSYNC: readonly UnsafeOption[] = [
  [
    switched('allow_downscale', 'on'),
    'Each node that leaves lowers the votes needed for quorum, which Corosync does not support.',
  ],
];
const META: readonly UnsafeOption[] = [
  [/^requires=(?:nothing|quorum)$/i, 'Pacemaker can start it elsewhere before its failed node is fenced.'],
];
const FENCING: readonly UnsafeOption[] = [
  [
    /^pcmk_(?:reboot|off)_action=(?:on|status|monitor|list|metadata)$/i,
    'Fencing reports success without stopping the node.',
  ],
  [/^method=cycle$/i, 'The agent can report success before the node is off.'],
  [switched('missing[-_]as[-_]off', 'on'), 'A node with a wrong plug name counts as fenced.'],
];

export const rule = defineRule<Cluster | FenceDevice | WithMeta>({
  id: 'cluster/unsafe-option',
  title: 'Cluster option defeats fencing or failover',
  severity: 'warning',
  remedy: 'Remove the option. If it is intended, waive this finding.',
  sources: [
    { title: 'Pacemaker Explained, Cluster Options and Resource Meta-Attributes' },
    { title: 'votequorum(5), allow_downscale' },
    { title: 'fence_ipmilan(8), method' },
  ],
  appliesTo: [Cluster, FenceDevice, FloatingAddress, Mount, Service],
  check(element, context) {
    if (isA(Cluster, element) || isA(FenceDevice, element)) {
      if (isUnderReactor(element, context.index)) return [];
      if (isA(FenceDevice, element)) return reportUnsafeOptions(element, 'parameters', FENCING);
      return [
        ...reportUnsafeOptions(element, 'extraProperties', PROPERTIES),
        ...reportUnsafeOptions(element, 'extraCorosyncOptions', COROSYNC),
      ];
    }
    return hasMeta(element) && pacemakerOf(element, context) ? reportUnsafeOptions(element, 'metaOptions', META) : [];
  },
});
