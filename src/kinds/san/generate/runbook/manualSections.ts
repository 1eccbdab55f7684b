import { linesOf, uniqueLines, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { powerSteps } from '#bundle/runbook/powerProcedure.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Address } from '#kinds/common/index.ts';
import { Lun, SanArray, SanController, SanSwitch } from '../../model/elements.ts';
import { sanClients } from '../../model/sanClients.ts';
import { pathsTo } from '../../model/sanPaths.ts';
import { wwidOf } from '../../model/wwidOf.ts';
import { CHAP_SECRET, CHAP_SECRET_OF_ARRAY } from '../config/iscsidConf.ts';
import { lioScriptPath } from '../config/lioScript.ts';
import { zoningSheet } from '../config/zoningSheet.ts';
import { targetSoftware } from './packages.ts';

/** The manual steps on arrays and switches before servers can log in. */
export function manualSections(index: DesignIndex): readonly RunbookSection[] {
  const zones = zoningSheet(index);
  return [
    ...index.all(SanArray).map((array) => ({
      page: 'outside' as const,
      topic: 'san-arrays' as const,
      lines: isLinuxHost(array) ? linuxLines(array, index) : arrayLines(array, index),
    })),
    ...(zones.length === 0
      ? []
      : [
          {
            page: 'outside' as const,
            topic: 'san-zones' as const,
            lines: [
              ...linesOf(
                '## Switch zoning\n\nCreate the zones listed in `san/zoning.tsv`, then save and activate them on each switch:\n',
              ),
              ...zones.slice(1).map(({ text, elementIds }) => {
                const [fabric = '', zone = '', initiator = '', target = ''] = text.split('\t').map(escapeMarkdown);
                return {
                  text: `- [ ] ${fabric}: zone ${zone} with the members ${initiator} and ${target}`,
                  elementIds,
                };
              }),
            ],
          },
        ]),
    ...powerSections(index),
  ];
}

function powerSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(SanArray).flatMap(({ id, name }) =>
    powerSteps('devices', [id], {
      down: `Shut down the array ${escapeMarkdown(name)}, and then its switches.`,
      up: `Start the switches, and then the array ${escapeMarkdown(name)}. Wait until its LUNs are available.`,
    }),
  );
}

function isLinuxHost({ platform, transport }: SanArray): boolean {
  return platform === 'linux-host' && transport === 'iscsi';
}

function arrayLines(array: SanArray, index: DesignIndex): readonly ConfigLine[] {
  return [
    ...linesOf(`## ${escapeMarkdown(array.name)}\n`, array.id),
    ...index.by(Lun, 'arrayId', array.id).map((lun) => ({
      text: `- [ ] Map LUN ${lun.number} (${lun.size === undefined ? '' : `${lun.size} bytes, `}WWID ${escapeMarkdown(wwidOf(lun))}) as listed in \`san/mapping.tsv\``,
      elementIds: [lun.id],
    })),
    ...chapLines(array),
  ];
}

function chapLines({ id, transport, authentication }: SanArray): readonly ConfigLine[] {
  if (transport !== 'iscsi' || authentication === 'none') return [];
  return [
    ...linesOf(`- [ ] Configure the CHAP user \`kolab\` with the secret \`${CHAP_SECRET}\` from the servers`, id),
    ...(authentication === 'mutual-chap'
      ? linesOf(`- [ ] Configure the mutual CHAP user \`array\` with the secret \`${CHAP_SECRET_OF_ARRAY}\``, id)
      : []),
  ];
}

function linuxLines(array: SanArray, index: DesignIndex): readonly ConfigLine[] {
  const { name, unit } = targetSoftware(index.design.targetOs);
  return [
    ...linesOf(
      `## ${escapeMarkdown(array.name)}

This Linux host serves as the array. Copy this bundle to it and perform these steps as root:

- [ ] Install \`${name}\` and enable the service that restores the target at boot: \`systemctl enable ${unit}\``,
      array.id,
    ),
    ...openPorts(array, index),
    ...(array.authentication === 'none'
      ? linesOf(`- [ ] Create the target: \`${lioScriptPath(array, index)}\``, array.id)
      : linesOf(
          `- [ ] Store the secrets listed in \`secrets/README.md\` in the same files as on the servers
- [ ] Create the target: \`bash -euo pipefail -c '. runbook/lib.sh; run_filled ${lioScriptPath(array, index)}'\``,
          array.id,
        )),
  ];
}

/** Which addresses must be able to reach which portal. */
function openPorts(array: SanArray, index: DesignIndex): readonly ConfigLine[] {
  const lines = sanClients(index).flatMap(({ server }) =>
    pathsTo(index, array.id, server.id).flatMap((path) => {
      const port = index.find(SanController, path.controllerId)?.port ?? '';
      const networkId = index.find(SanSwitch, path.switchId)?.networkId;
      const own = index.by(Address, 'serverId', server.id).filter((address) => isIpAddress(address.ip));
      const near = own.filter((address) => address.networkId === networkId);
      return (near.length > 0 ? near : own).map(({ ip, id }) => ({
        text: `- [ ] Allow ${ip} to access the portal ${escapeMarkdown(port)} (TCP port 3260 unless another port is specified)`,
        elementIds: [id, path.id],
      }));
    }),
  );
  return uniqueLines(lines);
}
