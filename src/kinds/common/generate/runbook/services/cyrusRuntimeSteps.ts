import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { staleLocksOf } from '../../../model/services/staleLocks.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

const CONF = '/etc/imapd.conf';

/** Moves the pid and ready files of Cyrus from a network filesystem to /run, unless the administrator has chosen their places. */
export function cyrusRuntimeSteps(paths: PathContext): readonly RunbookStep[] {
  const { index } = paths;
  if (!TARGET_SYSTEMS[index.design.targetOs].hasCyrusPidInData) return [];
  return configuredServices(index)
    .filter((service) => service.role === 'imap' && staleLocksOf(service, paths))
    .map((service) => ({
      phase: 'files',
      stage: 'cyrus-services',
      title: 'Keep the runtime files of Cyrus on this host',
      hostIds: candidateServersOf(service),
      done: `grep -q '^master_pid_file:' ${CONF} && grep -q '^master_ready_file:' ${CONF}`,
      run: String.raw`back_up_original ${CONF}
for name in pid ready; do
  grep -q "^master_$name"_file: ${CONF} ||
    printf '\nmaster_%s_file: /run/cyrus/master.%s\n' "$name" "$name" >>${CONF}
done`,
      elementIds: [service.id],
    }));
}
