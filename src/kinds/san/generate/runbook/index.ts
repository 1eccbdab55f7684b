import type { DeploymentPart, Drill, RunbookStep, Secret } from '#bundle/runbook/deployment.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { LVM_FILE, rebuildInitramfs } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { SanArray, SanController, SanSwitch } from '../../model/elements.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import { sanClients, type SanClient } from '../../model/sanClients.ts';
import { CHAP_SECRET, CHAP_SECRET_OF_ARRAY } from '../config/iscsidConf.ts';
import { fibreSteps } from './fibreSteps.ts';
import health from './health.sh?raw';
import { iscsiSteps } from './iscsiSteps.ts';
import { lunSteps } from './lunSteps.ts';
import { manualSections } from './manualSections.ts';
import { multipathSteps, pathChecks } from './multipathSteps.ts';
import { packages } from './packages.ts';
import { teardownSection } from './teardownSection.ts';

/** With outdated copies in the initramfs, early boot would use a single path as the LUN or activate another server's volume group. */
function initramfsSteps(clients: readonly SanClient[], targetOs: TargetOs): readonly RunbookStep[] {
  if (clients.length === 0) return [];
  return [
    {
      ...rebuildInitramfs(['/etc/multipath.conf', `/${LVM_FILE}`], targetOs),
      title: 'Rebuild the initramfs with the multipath and LVM settings',
      hostIds: clients.map(({ server }) => server.id),
      elementIds: clients.flatMap(({ luns }) => luns.map(({ id }) => id)),
    },
  ];
}

/** The length of a generated CHAP secret, which all initiators and targets accept. RFC 7143, 12.1.4, requires at least 12 bytes. */
const CHAP_LETTERS = 16;

/** The CHAP secrets for both directions, which must differ (RFC 7143, 9.2.1). They must also be set on the arrays. */
function secrets(clients: readonly SanClient[]): readonly Secret[] {
  const asks = (kind: 'chap' | 'mutual-chap') =>
    clients.filter(({ arrays }) =>
      arrays.some(
        ({ transport, authentication }) =>
          transport === 'iscsi' && authentication !== 'none' && (kind === 'chap' || authentication === kind),
      ),
    );
  const secret = (name: string, title: string, users: readonly SanClient[], otherSide: string): Secret[] =>
    users.length === 0
      ? []
      : [
          {
            name,
            title,
            hostIds: users.map(({ server }) => server.id),
            origin: { type: 'word', letters: CHAP_LETTERS },
            otherSide,
            elementIds: [...new Set(users.flatMap(({ arrays }) => arrays.map(({ id }) => id)))],
          },
        ];
  return [
    ...secret(
      CHAP_SECRET,
      'CHAP secret that authenticates the servers to the arrays',
      asks('chap'),
      'On each array, set this secret for the CHAP user `kolab` (see `runbook/01-outside-the-hosts.md`).',
    ),
    ...secret(
      CHAP_SECRET_OF_ARRAY,
      'Mutual CHAP secret that authenticates the arrays to the servers',
      asks('mutual-chap'),
      'On each array, set this secret for the mutual CHAP user `array` (see `runbook/01-outside-the-hosts.md`).',
    ),
  ];
}

/** Deploys SAN clients: login, multipath and LUN initialization. */
export function deploy({ index }: ViewContext): DeploymentPart {
  const clients = sanClients(index);
  return {
    packages: clients.map((client) => packages(client, index.design.targetOs)),
    secrets: secrets(clients),
    steps: [
      ...clients.flatMap((client) => [
        ...fibreSteps(client),
        ...iscsiSteps(client, index),
        ...multipathSteps(client, index),
      ]),
      ...initramfsSteps(clients, index.design.targetOs),
      ...lunSteps(index),
    ],
    sections: [...manualSections(index), ...teardownSection(index)],
    library: clients.length > 0 ? [health] : [],
    health: clients.flatMap((client) => pathChecks(client, index)),
    drills: drills(index),
    storageTypes: index.all(SanArray).map(({ transport }) => (transport === 'fc' ? 'Fibre Channel SAN' : 'iSCSI SAN')),
    watches: clients
      .filter(({ arrays }) => arrays.some(hasMultipath))
      .map(({ server }) => ({ command: 'multipath -ll', shows: 'Path states', hostIds: [server.id] })),
  };
}

/** Failure drills for switches and controllers, whose loss redundant paths protect against. An array fails with all its controllers. */
function drills(index: DesignIndex): readonly Drill[] {
  return [
    ...index.all(SanSwitch).map(({ id }) => ({
      elementId: id,
      how: 'Power off the switch, or disable all its ports.',
      back: 'Power on the switch or enable its ports, and wait until `multipath -ll` shows all paths as active.',
    })),
    ...index.all(SanController).map(({ id }) => ({
      elementId: id,
      how: 'Restart the controller with the management tools of the array, or disconnect its cables.',
      back: 'Wait until the controller is back online and `multipath -ll` shows all paths as active.',
    })),
  ];
}
