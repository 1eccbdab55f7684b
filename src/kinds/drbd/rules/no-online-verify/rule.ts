import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/no-online-verify',
  title: 'No online verification',
  severity: 'info',
  remedy: 'Select a verification algorithm, and schedule monthly online verification.',
  risk: 'The copies are not compared with each other regularly, so damage to one goes unnoticed until it is read.',
  sources: [
    {
      title: "DRBD user's guide, using online device verification",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-use-online-verify',
    },
    { title: 'drbd.conf(5), verify-alg' },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.networkIds'],
  check(resource) {
    const { verifyAlg, verifySchedule } = resource;
    if (verifyAlg !== 'none' && verifySchedule !== 'never') return [];
    const why = verifyAlg === 'none' ? 'cannot be verified because no algorithm is set' : 'are never verified';
    return [
      {
        message: `The replicas of ${resource.name} ${why}. Corruption goes undetected until the affected replica is read.`,
        fix: {
          label: `Schedule online verification for ${resource.name}`,
          edit: (design) =>
            patchElement(design, resource.id, {
              ...(verifyAlg === 'none' ? { verifyAlg: 'sha256' } : {}),
              ...(verifySchedule === 'never' ? { verifySchedule: 'monthly' } : {}),
            }),
        },
      },
    ];
  },
});
