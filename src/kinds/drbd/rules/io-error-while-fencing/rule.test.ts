import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { threeReplicaDesign, tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '#tests/support/reactorDesigns.ts';
import { rule } from './rule.ts';

const failing = (fields = {}, design = tieBreakerDesign) =>
  change(design, { 'drbd-r0': { onNoQuorum: 'io-error', ...fields } });
const reported = (design) => ({ design, reports: ['drbd-r0'], fixable: true });

ruleCases(rule, {
  bad: {
    'a tiebreaker': reported(failing()),
    'three disks': reported(failing({}, threeReplicaDesign)),
    'resource-only': reported(failing({ fencing: 'resource-only' })),
    'quorum of all': reported(failing({ quorum: 'all' })),
  },
  good: {
    'suspended writes': tieBreakerDesign,
    'no handler': failing({ fencing: 'dont-care' }),
    'no quorum': failing({ quorum: 'off' }),
    'DRBD 8.4': failing({ generation: '8.4' }),
    'a number of votes that the handler cannot reach': failing({ quorum: 'number', quorumNumber: 2 }),
    'a number of copies that the handler cannot reach': failing({ minimumRedundancy: 2 }, threeReplicaDesign),
    'drbd-reactor': failing({ fencing: 'resource-only' }, reactorTieBreakerDesign),
  },
});
