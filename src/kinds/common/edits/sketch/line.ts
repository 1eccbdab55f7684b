import { patchElement, type Edit } from '#core/edits/edit.ts';
import { nameAfterFieldChange, patchWithDerivedNames } from '#core/edits/rename.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { elementLine, referenceLine, type Line, type LineRef } from '#kinds/contract/line.ts';
import { isDependent, membersOf } from '../../model/services/dependencies.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Address } from '../../model/elements/network.ts';
import { FailureDomain } from '../../model/elements/places.ts';
import { Service } from '../../model/elements/service.ts';
import { Arrow } from '../../model/elements/sketch.ts';
import { Tier } from '../../model/elements/tier.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { moveArrowEnd } from '../arrows.ts';
import { dependencyLine } from './dependencies.ts';
import { canDependOnDomain } from '../servers/failureDomains.ts';
import { leaveTier } from './tiers.ts';
import { Standby, Subnet } from '../../model/elements/index.ts';
import { clientBoxesOf } from '../../model/storage/externalClients.ts';

/** The lines of arrows, dependencies, tiers, addresses, mounts, raw volumes and failure domains. */
export function line(element: ElementBase, key: string, { index }: EditContext): Line | undefined {
  const other = index.get(key.replace(/^(?:needs|member|client)-/, ''));
  if (isA(Arrow, element))
    return {
      ...elementLine(element),
      text: element.id,
      moveEnd: (end, target) => moveArrowEnd(element, end, target, index),
    };
  if (isA(Standby, element)) return { ...elementLine(element), text: element.id };
  if (isA(Address, element) || isA(Subnet, element)) return elementLine(element);
  if (key.startsWith('client-'))
    return referenceLine(element, other, {
      clientBoxIds: clientBoxesOf(element, index).flatMap((box) => (box === other ? [] : box.id)),
    });
  if (isDependent(element) && isDependent(other) && key.startsWith('needs-'))
    return dependencyLine(element, other, index);
  if (isA(Tier, element))
    return key.startsWith('replica-') ? replicationLine(element) : memberLine(element, other, index);
  if (isA(Service, element))
    return referenceLine(element, other, {
      rawVolumes: element.rawVolumes?.filter(({ storageId }) => storageId !== key),
    });
  if (isA(FloatingAddress, element) && key === 'line')
    return referenceLine(element, index.get(element.followsId), { followsId: undefined });
  if (isA(FailureDomain, element) && canDependOnDomain(other, index))
    return referenceLine(other, element, { domainIds: other.domainIds?.filter((id) => id !== element.id) });
  const source = isA(Mount, element)
    ? referenceLine(element, index.get(element.sourceId), { sourceId: undefined })
    : undefined;
  const set =
    (path: string): Edit =>
    (design) =>
      patchWithDerivedNames(index.catalog, design, element.id, {
        path,
        ...nameAfterFieldChange(element, 'path', path),
      });
  return source && isA(Mount, element)
    ? { ...source, text: { value: element.path, pattern: /^\/\S*$/, set } }
    : undefined;
}

function replicationLine({ id, name, replication: value }: Tier): Line | undefined {
  const set =
    (replication?: string): Edit =>
    (design) =>
      patchElement(design, id, { replication });
  return value === undefined ? undefined : { title: `the replication in ${name}`, text: { value, set }, remove: set() };
}

function memberLine(tier: Tier, other: ElementBase | undefined, index: DesignIndex): Line | undefined {
  const member = membersOf(tier, index).find((one) => one === other);
  return (
    member && { title: `the link from ${tier.name} to ${member.name}`, remove: leaveTier([member], tier, index).edit }
  );
}

/** The line that an edit has drawn and that can be labeled. */
export function addedLine(before: Design, after: Design): LineRef | undefined {
  return changedElements(before.elements, after.elements).added.flatMap((element) => {
    const known = labeledKeysOf(before.elements[element.id]);
    return labeledKeysOf(element).flatMap((key) => (known.includes(key) ? [] : { elementIds: [element.id], key }));
  })[0];
}

function labeledKeysOf(element: ElementBase | undefined): readonly string[] {
  if (isA(Arrow, element)) return ['line'];
  const needs = isDependent(element) ? (element.callsIds ?? []).map((id) => `needs-${id}`) : [];
  return isA(Tier, element) && element.replication !== undefined ? [...needs, 'replica-0'] : needs;
}
