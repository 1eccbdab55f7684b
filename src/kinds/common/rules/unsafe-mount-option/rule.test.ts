import { change, type MakeDesign } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { designOf } from '#tests/support/designOf.ts';
import type { Mount } from '../../model/elements/index.ts';
import { rule } from './rule.ts';

const MOUNT = 'mount-alice-srv-kolab';
const { sourceId = '' } = designOf('drbd-single-primary').elements[MOUNT] as Mount;
const mounted = (fsType: string, option: string): MakeDesign =>
  change('drbd-single-primary', { [MOUNT]: { options: [option] }, [sourceId]: { fsType } });

ruleCases(rule, {
  bad: {
    'nobarrier on XFS': { design: mounted('xfs', 'nobarrier'), reports: [MOUNT], message: /nobarrier.*mounting fails/ },
    'barrier=0 on ext4': { design: mounted('ext4', 'barrier=0'), reports: [MOUNT], message: /can corrupt/ },
    'noload on ext4': { design: mounted('ext4', 'noload'), reports: [MOUNT], message: /not replayed/ },
  },
  good: { 'barrier on ext4': mounted('ext4', 'barrier'), 'noatime on XFS': mounted('xfs', 'noatime') },
});
