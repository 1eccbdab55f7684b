import type { ElementBase } from '../core/model/element.ts';
import type { Caveat } from '../core/simulation/caveat.ts';
import { kinds } from '../kinds/index.ts';
import type { Analysis } from './analysis.ts';

/** The mistakes in imported files that change what happens in a failure, and that the simulation takes as corrected. */
const NOT_SIMULATED = new Set([
  'cluster/agent-parameter-missing',
  'cluster/configuration-invalid',
  'cluster/corosync-node-incomplete',
  'cluster/expected-votes-wrong',
  'cluster/filesystem-device-wrong',
  'cluster/lock-manager-missing',
  'cluster/mount-also-in-fstab',
  'common/copies-differ',
  'common/host-name-differs',
  'drbd/address-not-on-host',
  'drbd/connections-incomplete',
  'drbd/fence-handler-missing',
  'drbd/volume-definition-invalid',
  'san/path-failed',
]);

/** What the simulation of an imported design leaves out, although its results depend on it. */
export function findCaveats({ design, groups, index }: Analysis): readonly Caveat[] {
  if (!design.imported) return [];
  return [
    ...groups.flatMap((group) => kinds.flatMap((kind) => kind.caveats?.(group) ?? [])),
    ...index.elements.flatMap((element) => mistakesOf(element, Boolean(design.imported?.keepsStatements))),
  ];
}

/** A design from Quorate 0.2.0 has no imported statements, so none of its mistakes are simulated. */
function mistakesOf({ id, imported }: ElementBase, keepsStatements: boolean): readonly Caveat[] {
  return (imported?.mistakes ?? []).flatMap(({ ruleId, message, file, line }) =>
    keepsStatements && !NOT_SIMULATED.has(ruleId)
      ? []
      : { message: `This mistake is simulated as corrected: ${message}`, elementIds: [id], origin: { file, line } },
  );
}
