import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementId } from '../../src/core/model/element.ts';
import { Cluster, Member } from '../../src/kinds/cluster/index.ts';
import { Address } from '../../src/kinds/common/index.ts';
import { Replica, Resource } from '../../src/kinds/drbd/index.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from '../../src/kinds/san/index.ts';
import { allOf, findingsMatching } from './designFacts.ts';
import type { Law } from './laws.ts';

/** The networks that a server uses in place of each other, and the rule and element that report on them. */
interface Redundancy {
  readonly ruleId: string;
  readonly elementId: ElementId;
  readonly serverId: ElementId | undefined;
  readonly networkIds: readonly (ElementId | undefined)[];
}

const findingsOf = findingsMatching(/rings-share-fate|paths-share/);

/**
 * Redundant links that are moved to one port get a finding that names the port.
 *
 * Exception: links on one bond, which survives the loss of a port or a cable.
 */
export const law: Law = (design) =>
  [...rings(design), ...replication(design), ...fabrics(design)].flatMap(
    ({ ruleId, elementId, serverId, networkIds }) => {
      const links = allOf(design, Address).filter(
        (one) => one.serverId === serverId && networkIds.includes(one.networkId),
      );
      const [port, ...others] = links;
      if (!port || others.length === 0 || networkIds.some((id) => !links.some((one) => one.networkId === id)))
        return [];
      if (new Set(networkIds).size < 2) return [];
      const { sharesLinkWithId: _, ...own } = port;
      const moved = [{ ...own, linkType: 'single' }, ...others.map((one) => ({ ...one, sharesLinkWithId: port.id }))];
      const isNamed = findingsOf(putElements(design, moved)).some(
        (one) => one.ruleId === ruleId && one.elementId === elementId && one.related.includes(port.id),
      );
      return isNamed ? [] : [`${ruleId} does not report that all links of ${elementId} use ${port.id}.`];
    },
  );

function rings(design: Design): readonly Redundancy[] {
  return allOf(design, Cluster)
    .filter(({ manager }) => manager !== 'drbd-reactor')
    .map(({ id, ringNetworkIds }) => ({
      ruleId: 'cluster/rings-share-fate',
      elementId: id,
      serverId: allOf(design, Member).find(({ clusterId }) => clusterId === id)?.serverId,
      networkIds: ringNetworkIds,
    }));
}

function replication(design: Design): readonly Redundancy[] {
  return allOf(design, Resource)
    .filter(({ generation }) => generation === '9')
    .map(({ id, networkIds }) => ({
      ruleId: 'drbd/paths-share-a-fate',
      elementId: id,
      serverId: allOf(design, Replica).find((one) => one.resourceId === id && one.role !== 'tie-breaker')?.serverId,
      networkIds,
    }));
}

function fabrics(design: Design): readonly Redundancy[] {
  return allOf(design, Lun)
    .filter(({ arrayId }) =>
      allOf(design, SanArray).some(({ id, transport }) => id === arrayId && transport === 'iscsi'),
    )
    .slice(0, 1)
    .flatMap(({ arrayId, initiatorIds }) => {
      const serverId = allOf(design, Initiator).find(({ id }) => initiatorIds.includes(id))?.serverId;
      const controllerIds = allOf(design, SanController).flatMap((one) => (one.arrayId === arrayId ? one.id : []));
      const networkIds = allOf(design, SanPath)
        .filter((path) => path.serverId === serverId && controllerIds.includes(path.controllerId))
        .map(({ switchId }) => allOf(design, SanSwitch).find(({ id }) => id === switchId)?.networkId);
      return serverId ? { ruleId: 'san/paths-share-component', elementId: serverId, serverId, networkIds } : [];
    });
}
