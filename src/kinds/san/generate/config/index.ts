import type { ConfigFragment, ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { lvmFilter, rawUsersOf, rejectDevice } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Lun, SanArray } from '../../model/elements.ts';
import { isIscsiName } from '#core/network/isIscsiName.ts';
import { isWwid } from '../../model/isWwid.ts';
import { lunDevice } from '../../model/lunDevice.ts';
import { lunNames } from '../../model/lunNames.ts';
import { sanClients, type SanClient } from '../../model/sanClients.ts';
import { initiatorsOf, lunNumberFor } from '../../model/sanPaths.ts';
import { wwidOf } from '../../model/wwidOf.ts';
import { BOOT_ORDER_PATH, bootOrder } from './bootOrder.ts';
import { initiatorScript } from './initiatorScript.ts';
import { iscsidConf } from './iscsidConf.ts';
import { lioScript, lioScriptPath } from './lioScript.ts';
import { loginRetries } from './loginRetries.ts';
import { joinLunScript, lunScript } from './lunScript.ts';
import { multipathConf } from './multipathConf.ts';
import { sheetRow } from '#formats/sheetRow.ts';
import { zoningSheet } from './zoningSheet.ts';

/**
 * The files for iSCSI login, multipath and LUN initialization.
 *
 * @throws ConfigProblem for names and portals that are invalid.
 */
export function configs({ index }: ViewContext): readonly ConfigFragment[] {
  const luns = lunNames(index);
  return [
    ...sanClients(index).flatMap((client) => clientFiles(client, index)),
    ...luns.map(([lun, name]) => file(`san/prepare-${name}.sh`, lunScript(lun, index), { executable: true })),
    ...luns.map(([lun, name]) => file(`san/join-${name}.sh`, joinLunScript(lun, index), { executable: true })),
    ...index
      .all(SanArray)
      .map((array) => file(lioScriptPath(array, index), lioScript(array, index), { executable: true })),
    file('san/mapping.tsv', mappingSheet(index)),
    file('san/zoning.tsv', zoningSheet(index)),
  ].filter(({ lines }) => lines.length > 0);
}

function clientFiles(client: SanClient, index: ViewContext['index']): readonly ConfigFragment[] {
  const { server, arrays } = client;
  const hostId = server.id;
  const hasIscsi = arrays.some((array) => array.transport === 'iscsi');
  return [
    ...(hasIscsi ? [file('etc/iscsi/initiatorname.iscsi', initiatorName(client), { hostId })] : []),
    ...(hasIscsi ? [file('etc/iscsi/iscsid.conf', iscsidConf(client), { hostId })] : []),
    file('iscsi-initiator.sh', initiatorScript(client, index), { hostId, executable: true }),
    file('etc/multipath.conf', multipathConf(client, index), { hostId }),
    file(BOOT_ORDER_PATH, bootOrder(client, index), { hostId }),
    ...loginRetries(client, index),
    ...client.luns.flatMap((lun) => rawLunFilter(lun, hostId, index)),
  ];
}

/**
 * Hides a LUN that a guest or an iSCSI target uses whole, so that no host activates a volume group that they put there. The links with
 * its WWID lead to the multipath device, a single path or a partition, and LVM rejects a device if it rejects one of its names.
 */
function rawLunFilter(lun: Lun, hostId: ElementId, index: DesignIndex): readonly ConfigFragment[] {
  if (lun.volumeGroup !== '' || rawUsersOf(index, lun.id).length === 0) return [];
  requireGrammar(lun.wwid, isWwid, { elementId: lun.id, field: 'wwid' });
  const pattern = `r|^/dev/disk/by-id/.*-${wwidOf(lun).replaceAll('.', '[.]')}(-part[0-9]+)?$|`;
  const device = lunDevice(lun, index);
  const byName = device?.startsWith('/dev/mapper/') && isPlainPath(device) ? [rejectDevice(device)] : [];
  return lvmFilter(hostId, { patterns: [pattern, ...byName], elementIds: [lun.id] });
}

/** The server's single iSCSI initiator name. It can also have Fibre Channel ports. */
function initiatorName({ initiators }: SanClient): ConfigFragment['lines'] {
  const initiator = initiators.find(({ wwn }) => isIscsiName(wwn)) ?? initiators[0];
  if (!initiator) return [];
  const name = requireGrammar(initiator.wwn, isIscsiName, { elementId: initiator.id, field: 'wwn' });
  return [{ text: `InitiatorName=${name}`, elementIds: [initiator.id] }];
}

function file(
  path: string,
  lines: ConfigFragment['lines'],
  more: Pick<ConfigFragment, 'hostId' | 'executable'> = {},
): ConfigFragment {
  return { ...more, path, exclusive: true, lines };
}

/**
 * The LUN mapping to enter on the arrays, as tab-separated text. An array without masking has `*` as the initiator.
 * Linux-based arrays get a script instead.
 */
function mappingSheet(index: DesignIndex): readonly ConfigLine[] {
  const rows = index.all(Lun).flatMap((lun) => {
    const array = index.find(SanArray, lun.arrayId);
    return array && array.platform !== 'linux-host' ? mappingRows(lun, array, index) : [];
  });
  const heading = { text: ['array', 'number', 'wwid', 'bytes', 'initiator'].join('\t'), elementIds: [] };
  return rows.length > 0 ? [heading, ...rows] : [];
}

function mappingRows(lun: Lun, array: SanArray, index: DesignIndex): readonly ConfigLine[] {
  const row = (number: number, initiator: string): string =>
    sheetRow(array.name, number, wwidOf(lun), lun.size ?? '', initiator);
  if (array.masking === 'open') return [{ text: row(lun.number, '*'), elementIds: [lun.id, array.id] }];
  return initiatorsOf(index, lun).map((initiator) => ({
    text: row(lunNumberFor(lun, initiator.id), initiator.wwn),
    elementIds: [lun.id, initiator.id, array.id],
  }));
}
