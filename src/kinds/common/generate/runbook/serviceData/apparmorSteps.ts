import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { presetOf } from '../../../model/presets/servicePresets.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { dataPlaces } from './dataPlaces.ts';

/**
 * Adds the data directory to AppArmor profiles that list fixed ones, if the host has them. Moved directories keep their paths and
 * need no rule, and Samba generates the rules for its shares when it starts (AppArmor, usr.sbin.smbd).
 */
export function apparmorSteps(context: ViewContext): readonly RunbookStep[] {
  if (TARGET_SYSTEMS[context.index.design.targetOs].hasSelinux) return [];
  return dataPlaces(context).flatMap(({ service, hostId }): RunbookStep[] => {
    const { apparmorVariable, software } = presetOf(service);
    if (apparmorVariable === undefined) return [];
    const words = `${apparmorVariable} ${quoteShell(service.dataPath)}`;
    return [
      {
        phase: 'files',
        stage: 'apparmor',
        title: `Allow ${service.dataPath} in the AppArmor profiles of ${software}`,
        hostIds: [hostId],
        done: `apparmor_allows ${words}`,
        run: `allow_in_apparmor ${words}`,
        elementIds: [service.id],
      },
    ];
  });
}
