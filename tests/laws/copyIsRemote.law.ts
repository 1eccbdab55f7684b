import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server, siteOf, type FailureDomain } from '../../src/kinds/common/index.ts';
import { RemoteCopy, Replica } from '../../src/kinds/drbd/model/elements.ts';
import { allOf, findingsMatching } from './designFacts.ts';
import type { Law } from './laws.ts';

const SORTS: readonly FailureDomain['sort'][] = ['hypervisor', 'power-feed', 'enclosure'];
const SHARED = { id: 'law-shared', name: 'law-shared', order: 100_000 };

const findingsOf = findingsMatching(/^drbd\/remote-copy-partial$/);

/** A remote copy that is made to depend on something of production gets a finding that names it. */
export const law: Law = (design) =>
  allOf(design, RemoteCopy).flatMap((copy) =>
    variantsOf(design, copy).flatMap(([name, elements]) => {
      const findings = findingsOf(putElements(design, elements));
      const isNamed = findings.some(({ elementId, message }) => elementId === copy.id && message.includes(SHARED.name));
      return isNamed ? [] : [`${copy.name} depends on ${name} without a finding.`];
    }),
  );

function variantsOf(design: Design, copy: RemoteCopy): readonly (readonly [string, readonly ElementBase[]])[] {
  const { index } = engine.analyze(design);
  const replica = allOf(design, Replica).find(
    (one) => one.resourceId === copy.resourceId && one.role !== 'tie-breaker',
  );
  const [host, primary] = [copy, replica].map((one) => index.find(Server, one?.serverId));
  const siteId = primary && siteOf(primary.id, index)?.id;
  if (!host || !primary || host === primary || siteId === undefined || siteOf(host.id, index)?.id === siteId) return [];
  const on = (element: ElementBase) => ({ ...element, domainIds: [SHARED.id] });
  const domain = (sort: string, fields: object = {}) => ({ ...SHARED, type: 'failure-domain', sort, ...fields });
  const array = { ...SHARED, type: 'san-array', siteId, transport: 'fc', targetName: '', failoverSeconds: 30 };
  const lun = { ...SHARED, id: 'law-lun', name: 'LUN', type: 'lun', arrayId: array.id, number: 0, size: 2 ** 40 };
  const onLun = { ...copy, disks: copy.disks.map((disk) => ({ ...disk, backingId: lun.id })) };
  const unmapped = { ...lun, wwid: '', alias: 'copy', volumeGroup: '', initiatorIds: [] };
  const disk = index.get(copy.disks[0]?.backingId);
  return [
    ...SORTS.map((sort) => [`a ${sort} at the production site`, [domain(sort, { siteId }), on(host)]] as const),
    ['the hypervisor of a replica', [domain('hypervisor'), on(host), on(primary)]],
    ...(disk?.type === 'disk'
      ? ([
          ['a disk shelf at the production site', [domain('enclosure', { siteId }), on(disk)]],
          ['an array at the production site', [array, unmapped, onLun]],
        ] as const)
      : []),
  ];
}
