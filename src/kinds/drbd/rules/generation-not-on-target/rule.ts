import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { STACK_NAMES, supportStatusOf } from '#kinds/common/index.ts';
import { Resource } from '../../model/elements.ts';
import { switchToDrbd9 } from '../../model/switchToDrbd9.ts';

export const rule = defineRule({
  id: 'drbd/generation-not-on-target',
  title: 'DRBD version requires an external repository',
  severity: 'info',
  remedy:
    'Add the package repository on every host before starting the runbook, and plan to update the packages with every new kernel. With two replicas, you can instead use the DRBD version included in the target OS.',
  risk: 'The operating system does not include this version of DRBD. It has to come from another source, such as its maker LINBIT, and be updated with every kernel.',
  sources: [
    {
      title: 'LINBIT, DRBD 9: supported distributions',
      url: 'https://github.com/LINBIT/drbd/blob/master/README.md',
    },
    {
      title: 'LINBIT, DRBD module of distribution kernels',
      url: 'https://github.com/LINBIT/drbd/issues/10',
    },
    {
      title: "LINBIT, DRBD user's guide: installing prebuilt packages",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/',
    },
    {
      title: 'LINBIT, packages of DRBD 9 for Ubuntu',
      url: 'https://launchpad.net/~linbit/+archive/ubuntu/linbit-drbd9-stack',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.generation'],
  check(resource, { design, index }) {
    const stack = resource.generation === '9' ? 'drbd-9' : 'drbd-8.4';
    const support = supportStatusOf(stack, design.targetOs);
    if (stack === 'drbd-8.4' && !support) {
      return [
        {
          message: `${resource.name} requires DRBD 8.4, which is not included in ${TARGET_OS[design.targetOs]}. The first runbook script stops unless the hosts have a package source for it.`,
          fix: switchToDrbd9(resource, index),
        },
      ];
    }
    if (support?.have !== 'elsewhere') return [];
    return [
      {
        message: `${resource.name} requires ${STACK_NAMES[stack]}, which is not included in ${TARGET_OS[design.targetOs]}. It is available ${support.where}, and the first runbook script stops until the hosts have that package source.`,
      },
    ];
  },
});
