import { patchElement } from '#core/edits/edit.ts';
import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { hasBrokenPortblock } from '../../model/system/agentFaults.ts';
import { Service } from '../../model/elements/index.ts';
import { isIscsiTarget } from '../../model/services/iscsiTarget.ts';

export const rule = defineRule({
  id: 'common/portblock-not-on-target',
  title: 'Port blocking does not work on the target OS',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Turn off port blocking. The virtual IP address starts after the LUNs, so initiators do not reach an incomplete target.',
  sources: [
    {
      title: 'resource-agents, portblock: accept numeric protocol from iptables',
      url: 'https://github.com/ClusterLabs/resource-agents/pull/1924',
    },
  ],
  appliesTo: [Service],
  check(service, { design: { targetOs } }) {
    if (!isIscsiTarget(service, targetOs) || !service.blocksPort || !hasBrokenPortblock(targetOs)) return [];
    return [
      {
        message: `${service.name} blocks its port during a move, but the portblock agent of ${TARGET_OS[targetOs]} never removes the block.`,
        fix: {
          label: 'Turn off port blocking',
          edit: (design) => patchElement(design, service.id, { blocksPort: false }),
        },
      },
    ];
  },
});
