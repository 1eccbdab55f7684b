import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { memoizeText } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { inEffect, type Item } from './hostItems.ts';
import type { SystemState } from './systemState.ts';

/** Takes the files and elements that a manual step declares from the target. */
export function doByHand(step: ChangeStep, hosts: SystemState, target: SystemState): void {
  const declared = new Set([...(step.provides ?? []), ...(step.removes ?? [])].map(({ name }) => name));
  const isDone = memoizeText(
    (id: ElementId): boolean =>
      declared.has(facts.element(id).name) ||
      declared.has(facts.former(id).name) ||
      (step.runbookTitle !== undefined && step.elementIds.includes(id)),
  );
  for (const [hostId, items] of hosts) {
    const isCovered = ({ file, ownerIds }: Item): boolean =>
      ownerIds.some(isDone) ||
      (file !== undefined && step.hostIds.includes(hostId) && declared.has(facts.file(file).name));
    const wanted = inEffect(target.get(hostId));
    const keys = [...inEffect(items), ...wanted].flatMap(([key, item]) =>
      isCovered(item) && !/^(?:package|port) /.test(key) ? key : [],
    );
    // Whoever changes a line of /etc/fstab also mounts it.
    const mounts = keys.flatMap((key) =>
      key.startsWith('fstab ') ? (`mount ${key.slice('fstab '.length)}` as const) : [],
    );
    for (const key of [...keys, ...mounts]) {
      const item = wanted.get(key);
      if (item) items.set(key, item);
      // An empty value overrides DRBD's common section.
      else if (key.startsWith('drbd ')) items.set(key, { value: '""', ownerIds: [] });
      else items.delete(key);
    }
  }
}
