import type { ConfigFragment } from '#bundle/files/configFragment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeUnitName, quoteSystemdArgument } from '#formats/systemd.ts';
import { retryTemplate, startAtBoot } from '#kinds/common/index.ts';
import { controllersOf, type SanClient } from '../../model/sanClients.ts';
import { normalizePortal } from './initiatorScript.ts';
import { iscsiUnit } from './iscsiUnit.ts';

/**
 * Units that repeat the login to each portal at boot. iscsid restores a session that it has lost, but gives up on a first login
 * after `initial_login_retry_max`. Status 15 means that the session exists, and 21 that its record was removed (iscsiadm(8)).
 */
export function loginRetries({ server, arrays }: SanClient, index: DesignIndex): readonly ConfigFragment[] {
  return arrays
    .filter(({ transport, startup = 'automatic' }) => transport === 'iscsi' && startup === 'automatic')
    .flatMap((array, at) => {
      const topic = at === 0 ? 'iscsi' : `iscsi${at + 1}`;
      const units = controllersOf(index, array, server).map(({ id, port }) => ({
        unit: `quorate-${topic}@${escapeUnitName(normalizePortal(port) ?? '')}.service`,
        elementIds: [array.id, id],
      }));
      const template = retryTemplate(
        'Repeat the iSCSI login to %I until it succeeds',
        `ExecStart=/usr/bin/env iscsiadm -m node -T ${quoteSystemdArgument(array.targetName)} -p %I --login
SuccessExitStatus=15 21`,
        `After=${iscsiUnit(index.design.targetOs)}.service`,
      );
      return startAtBoot(server.id, topic, units, { [`quorate-${topic}@.service`]: template });
    });
}
