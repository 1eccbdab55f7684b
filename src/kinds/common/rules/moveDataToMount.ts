import { buildEdit } from '#core/edits/editBuilder.ts';
import type { RuleContext, Violation } from '#core/rules/rule.ts';
import { mountOnAllStandbys, putIntoMount } from '../edits/services/services.ts';
import { Filesystem, type Service } from '../model/elements/index.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { wouldShareData } from './wouldShareData.ts';

/** Moves the data of a service into a mount that is available on all of its servers. No fix if there is none. */
export function moveDataToMount(
  service: Service,
  { index, managers }: Pick<RuleContext, 'index' | 'managers'>,
): Violation['fix'] {
  const mount = mountOnAllStandbys(service, { index, managers });
  if (wouldShareData(service, mount)) return undefined;
  // Other rules warn about a database or a mail queue on network storage, which may also refuse the root user that opens them.
  const isSensitive = presetOf(service).data === 'database' || service.role === 'smtp';
  if (mount && isSensitive && !index.find(Filesystem, mount.sourceId)) return undefined;
  return (
    mount && {
      label: `Store the data of ${service.name} in ${mount.path}`,
      edit: buildEdit(index.catalog, (builder) => putIntoMount(builder, service, mount, managers)),
    }
  );
}
