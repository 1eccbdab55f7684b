import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { idPart, isDeviceMapperName, uniqueNames } from '#kinds/common/index.ts';
import { backstoreOf } from '../../model/backstoreOf.ts';
import { Lun, SanArray, SanController, type Initiator } from '../../model/elements.ts';
import { isLioName } from '#core/network/isIscsiName.ts';
import { initiatorsOf, lunNumberFor } from '../../model/sanPaths.ts';
import { wwidOf } from '../../model/wwidOf.ts';
import { normalizePortal } from './initiatorScript.ts';

/**
 * The script that creates the target of a Linux-based array (targetcli(8)): one portal per storage address instead of
 * targetcli's default wildcard, and only the mapped LUNs and initiators. Empty for other arrays.
 *
 * @throws ConfigProblem for names, portals and devices that are invalid.
 */
export function lioScript(array: SanArray, index: DesignIndex): readonly ConfigLine[] {
  if (array.platform !== 'linux-host' || array.transport !== 'iscsi') return [];
  const target = requireGrammar(array.targetName, isLioName, { elementId: array.id, field: 'targetName' });
  const luns = index.by(Lun, 'arrayId', array.id);
  const initiators = [...new Set(luns.flatMap((lun) => initiatorsOf(index, lun)))];
  const isOpen = array.masking === 'open';
  return [
    ...linesOf(HEAD, array.id),
    ...(array.authentication === 'none' ? [] : linesOf(askSecrets(array), array.id)),
    ...linesOf(`tpg=/iscsi/${target}/tpg1`, array.id),
    ...linesOf(`targetcli /iscsi create ${target}`, array.id),
    ...linesOf(`targetcli $tpg set attribute ${attributes(array)}`, array.id),
    ...index.by(SanController, 'arrayId', array.id).map(portalLine),
    ...luns.flatMap(lunLines),
    ...(isOpen && array.authentication !== 'none' ? linesOf(`targetcli $tpg ${authOf(array)}`, array.id) : []),
    ...(isOpen ? [] : initiators.flatMap((initiator) => initiatorLines(array, initiator, luns))),
    ...linesOf('targetcli saveconfig', array.id),
  ];
}

const scriptNames = memoize((index: DesignIndex) => {
  const unique = uniqueNames();
  return new Map(index.all(SanArray).map(({ id, name }) => [id, `san/lio-${unique(idPart(name))}.sh`]));
});

/** The bundle path of the script, whether or not the array has one. */
export function lioScriptPath({ id }: SanArray, index: DesignIndex): string {
  return scriptNames(index).get(id) ?? '';
}

function attributes({ authentication, masking }: SanArray): string {
  const asks = authentication === 'none' ? 0 : 1;
  const open = masking === 'open' ? 1 : 0;
  return `authentication=${asks} generate_node_acls=${open} cache_dynamic_acls=${open} demo_mode_write_protect=${1 - open}`;
}

function portalLine(controller: SanController): ConfigLine {
  const isPortal = (text: string): boolean => normalizePortal(text) !== undefined;
  requireGrammar(controller.port, isPortal, { elementId: controller.id, field: 'port' });
  const match = /^\[?(.*?)\]?:(\d+)$/.exec(normalizePortal(controller.port) ?? '');
  return { text: `targetcli $tpg/portals create ${match?.[1]} ${match?.[2]}`, elementIds: [controller.id] };
}

function lunLines(lun: Lun): readonly ConfigLine[] {
  const name = requireGrammar(lun.alias, isDeviceMapperName, { elementId: lun.id, field: 'alias' });
  const isDevice = (text: string): boolean => isPlainPath(text) && text.startsWith('/dev/');
  const device = requireGrammar(backstoreOf(lun), isDevice, {
    elementId: lun.id,
    field: 'targetDevice',
  });
  return linesOf(
    [
      `targetcli /backstores/block create name=${name} dev=${device}${serialOf(lun)}`,
      `targetcli $tpg/luns create /backstores/block/${name} lun=${lun.number}`,
    ].join('\n'),
    lun.id,
  );
}

/**
 * LIO builds a WWID from 36001405 and the first 25 digits of the serial number, so this serial yields the design's
 * WWID.
 */
function serialOf(lun: Lun): string {
  const digits = /^36001405([0-9a-f]{25})$/.exec(wwidOf(lun))?.[1];
  return digits === undefined ? '' : ` wwn=${digits}`;
}

function initiatorLines(array: SanArray, initiator: Initiator, luns: readonly Lun[]): readonly ConfigLine[] {
  const name = requireGrammar(initiator.wwn, isLioName, { elementId: initiator.id, field: 'wwn' });
  return [
    ...linesOf(`targetcli $tpg/acls create ${name}`, initiator.id),
    ...luns
      .filter((lun) => lun.initiatorIds.includes(initiator.id))
      .flatMap((lun) =>
        linesOf(
          `targetcli $tpg/acls/${name} create mapped_lun=${lunNumberFor(lun, initiator.id)} tpg_lun_or_backstore=${lun.number}`,
          lun.id,
          initiator.id,
        ),
      ),
    ...(array.authentication === 'none' ? [] : linesOf(`targetcli $tpg/acls/${name} ${authOf(array)}`, initiator.id)),
  ];
}

function authOf({ authentication }: SanArray): string {
  const back = ' mutual_userid=array "mutual_password=$secret_of_array"';
  return `set auth userid=kolab "password=$secret"${authentication === 'mutual-chap' ? back : ''}`;
}

function askSecrets({ authentication }: SanArray): string {
  if (authentication !== 'mutual-chap') return `secret=CHANGE_ME_CHAP_SECRET\n${CHECK}`;
  return `secret=CHANGE_ME_CHAP_SECRET
secret_of_array=CHANGE_ME_CHAP_SECRET_OF_ARRAY
${CHECK}
[ "\${#secret_of_array}" -ge 12 ] || { echo 'a CHAP secret is shorter than 12 bytes' >&2; exit 1; }
[ "$secret" != "$secret_of_array" ] || { echo 'both CHAP secrets are the same' >&2; exit 1; }`;
}

const CHECK = `case "$secret \${secret_of_array:-}" in
  *CHANGE_ME*)
    echo "$0 still contains a CHANGE_ME placeholder" >&2
    exit 1
    ;;
esac
[ "\${#secret}" -ge 12 ] || { echo 'a CHAP secret is shorter than 12 bytes' >&2; exit 1; }`;

const HEAD = `#!/bin/bash
# Creates the iSCSI target and its LUNs. Run it once, on the Linux host that serves as the array.
set -euo pipefail
targetcli set global auto_add_default_portal=false auto_add_mapped_luns=false`;
