import { parseDrbd } from '#formats/drbd/parseDrbd.ts';
import { parseDrbdStatus, parseProcDrbd } from '#formats/drbd/parseDrbdStatus.ts';
import { parseCib } from '#formats/pacemaker/parseCib.ts';
import { parseCrmsh } from '#formats/pacemaker/parseCrmsh.ts';
import { parseCrmMonText, parseCrmMonXml } from '#formats/pacemaker/parseCrmMon.ts';
import { parsePcs } from '#formats/pacemaker/parsePcs.ts';
import { parseCorosync } from '#formats/corosync/parseCorosync.ts';
import { parseExports } from '#formats/exports/parseExports.ts';
import { parseFstab } from '#formats/fstab/parseFstab.ts';
import { parseMountList } from '#formats/fstab/parseMountList.ts';
import { parseGlusterText, parseGlusterXml } from '#formats/gluster/parseGluster.ts';
import { assignmentParser, parseAddresses, parseHosts } from '#formats/host/parseHostFiles.ts';
import { parseLsblk } from '#formats/host/parseLsblk.ts';
import { parseSbdDump } from '#formats/host/parseSbdDump.ts';
import { parseMultipathConf, parseMultipathList } from '#formats/multipath/parseMultipath.ts';
import { parseReactor } from '#formats/reactor/parseReactor.ts';
import type { Located, Report, Section } from '#formats/config/source.ts';
import type { GlusterVolumeInfo } from '#formats/gluster/parseGluster.ts';
import type { PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Format, SectionFormat } from './formats.ts';

export const PARSERS = {
  drbd: parseDrbd,
  'drbd-status': parseDrbdStatus,
  'proc-drbd': parseProcDrbd,
  cib: parseCib,
  crmsh: parseCrmsh,
  pcs: parsePcs,
  'crm-mon': parseCrmMonText,
  'crm-mon-xml': parseCrmMonXml,
  corosync: parseCorosync,
  reactor: parseReactor,
  'gluster-text': parseGlusterText,
  'gluster-xml': parseGlusterXml,
  fstab: parseFstab,
  mount: parseMountList,
  exports: parseExports,
  'multipath-conf': parseMultipathConf,
  'multipath-list': parseMultipathList,
  lsblk: parseLsblk,
  hosts: parseHosts,
  addresses: parseAddresses,
  'os-release': assignmentParser('ID', 'VERSION_ID'),
  sbd: assignmentParser('SBD_DEVICE', 'SBD_WATCHDOG_DEV', 'SBD_WATCHDOG_TIMEOUT'),
  'sbd-dump': parseSbdDump,
  initiator: assignmentParser('InitiatorName'),
} satisfies Record<SectionFormat, (section: Section, report: Report) => unknown>;

type ContentOf<F extends Format> = F extends SectionFormat
  ? ReturnType<(typeof PARSERS)[F]>
  : F extends 'gluster-commands'
    ? readonly GlusterVolumeInfo[]
    : PacemakerConfig;

/** The parsed content of one section of a file, or the result of commands. It is called a document. */
export type ConfigDocument<F extends Format = Format> = F extends Format
  ? Located & Pick<Section, 'path' | 'host'> & { readonly format: F; readonly content: ContentOf<F> }
  : never;
