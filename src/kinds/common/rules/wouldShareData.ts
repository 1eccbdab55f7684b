import type { Mount, Service } from '../model/elements/index.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { isFloating } from '../model/storage/dataMount.ts';

/** True if several instances of a service that needs exclusive access to its data would write to this mount at once. */
export function wouldShareData(service: Service, mount: Mount | undefined): boolean {
  const { data } = presetOf(service);
  return (
    service.runsOn === 'all' && mount !== undefined && !isFloating(mount) && data !== 'static' && data !== 'optional'
  );
}
