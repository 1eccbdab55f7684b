import type { ElementId } from '#core/model/element.ts';
import { collectConfigs } from '../files/collectConfigs.ts';
import { linesOf, type ConfigFile } from '../files/configFragment.ts';
import type { Deployment } from './deployment.ts';

/** The files under `hosts/` that a step installs, because that must happen at a certain time or only on some systems. */
export function stepFiles({ steps }: Deployment, hosts: ReadonlyMap<ElementId, string>): readonly ConfigFile[] {
  const fragments = steps.flatMap(({ installs, hostIds, elementIds }) =>
    installs
      ? hostIds.map((hostId) => ({
          hostId,
          path: installs.path.slice(1),
          lines: linesOf(installs.text, ...elementIds),
        }))
      : [],
  );
  // Two services with the same unit on one host are reported by a rule.
  return collectConfigs([...new Map(fragments.map((one) => [`${one.hostId} ${one.path}`, one])).values()], hosts);
}
