import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { PackageNeed } from './deployment.ts';
import type { PhaseBody } from './printPhase.ts';
import { printCheck, printStep } from './printStep.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

type Body = Pick<PhaseBody, 'hostIds' | 'lines'>;

/** Installs missing packages. Hosts that need the same packages share a block. */
export function packageBody(context: RunbookContext): Body {
  const { packages } = context.deployment;
  return {
    hostIds: hostsOf(packages, context),
    lines: groupsOf(packages, context).flatMap(({ hosts, list, elementIds }) =>
      printStep({ title: 'Install packages', run: `ensure_packages ${list}`, elementIds }, hosts),
    ),
  };
}

/** Checks that every package is available before any change is made, with one check per repository. */
export function knownPackagesBody(context: RunbookContext): Body {
  const { packages } = context.deployment;
  const places = new Map<string, PackageNeed[]>();
  for (const need of packages) {
    const key = JSON.stringify(need.source ?? {});
    places.set(key, [...(places.get(key) ?? []), need]);
  }
  return {
    hostIds: hostsOf(packages, context),
    lines: [...places.values()].flatMap((needs) => {
      const [hint, comes] = [needs[0]?.source?.hint ?? '', needs[0]?.source?.comes ?? ''].map(quoteShell);
      return groupsOf(needs, context).flatMap(({ hosts, list, elementIds }) =>
        printCheck(
          {
            title: 'Check that the required packages are available',
            run: `need_packages ${hint} ${comes} ${list}`,
            elementIds,
          },
          hosts,
        ),
      );
    }),
  };
}

function hostsOf(needs: readonly PackageNeed[], { deployment }: RunbookContext): readonly ElementId[] {
  return deployment.hostIds.filter((id) => needs.some(({ hostIds }) => hostIds.includes(id)));
}

interface PackageGroup {
  readonly hosts: readonly string[];
  /** Package names, sorted and quoted. */
  readonly list: string;
  readonly elementIds: readonly ElementId[];
}

function groupsOf(needs: readonly PackageNeed[], context: RunbookContext): readonly PackageGroup[] {
  const groups = new Map<string, { hostIds: ElementId[]; elementIds: Set<ElementId> }>();
  for (const hostId of context.deployment.hostIds) {
    const own = needs.filter(({ hostIds }) => hostIds.includes(hostId));
    const names = [...new Set(own.flatMap((need) => need.packages))].sort();
    if (names.length === 0 || !context.hosts.has(hostId)) continue;
    const list = names.map(quoteShell).join(' ');
    const group = groups.get(list) ?? { hostIds: [], elementIds: new Set() };
    group.hostIds.push(hostId);
    own.flatMap((need) => need.elementIds).forEach((id) => group.elementIds.add(id));
    groups.set(list, group);
  }
  return [...groups].map(([list, { hostIds, elementIds }]) => ({
    hosts: hostNamesOf(hostIds, context),
    list,
    elementIds: [...elementIds],
  }));
}
