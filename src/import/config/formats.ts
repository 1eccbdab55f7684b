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

interface FormatSpec {
  /** As messages and the manual give it. */
  readonly name: string;
  readonly parse: (section: Section, report: Report) => object;
  /** Top-level lines that occur in no later format. */
  readonly signatures: readonly RegExp[];
  /**
   * What a line outside any braces must resemble to belong to the format. It is wider than the grammar, so that a statement with a mistake still
   * reaches the parser and is refused.
   */
  readonly statement?: RegExp;
  /** The usual paths. They apply only if the first statement of a file has no signature. */
  readonly path?: RegExp;
  /** Required beside a signature, because many programs have sections named `global`, `devices` or `logging`. */
  readonly evidence?: RegExp;
}

const ASSIGNMENT = /^(?:export\s+)?\w+=/;

const SPECS = {
  cib: {
    name: 'Pacemaker CIB',
    parse: parseCib,
    signatures: [/^<(?:cib|configuration|resources|constraints)(?:[\s>]|$)/],
  },
  'gluster-xml': {
    name: 'gluster volume info --xml',
    parse: parseGlusterXml,
    signatures: [/^<cliOutput[\s>]/],
  },
  'crm-mon-xml': {
    name: 'crm_mon XML',
    parse: parseCrmMonXml,
    signatures: [/^<(?:crm_mon[\s>]|pacemaker-result\s.*crm_mon)/],
  },
  'crm-mon': {
    name: 'pcs status or crm_mon',
    parse: parseCrmMonText,
    signatures: [
      /^(?:Cluster name: \S+$|Status of pacemakerd: |(?:Cluster Summary|Node List|Full [Ll]ist of [Rr]esources):$|(?:\* )?(?:Stack: (?:corosync|openais|cman|classic|[Hh]eartbeat)|Current DC: |Last updated: \w{3} \w{3} |Online: \[ |(?:Clone|Master\/Slave) Set: |\S+\s+\((?:ocf|stonith|systemd|lsb):\S+\):\s))/,
      /^(?:Failed (?:Resource |Fencing )?[Aa]ctions:$|(?:\* )?(?:OFFLINE: \[ |Node \S+(?: \(\S+\))?: (?:UNCLEAN|OFFLINE)|\S+_\d+ (?:on \S+ '[^']+' \(-?\d+\): call=|\(node=\S+ call=)))|^\* \S+ (?:\S+-interval )?\w+ on \S+ (?:returned '|could not be executed \()/,
    ],
    statement:
      /^[*+=]|^[\w /()[\].-]+:(?:\s|$)|\(\w+:|^(?:\d+|No) .*(?:configured|resources)|\b(?:call|rc|status|exitreason|last-\w+(?:-change)?|queued|exec)=| on \S+ (?:returned '|could not be executed )|^\w+ of \S+ failed/,
  },
  lsblk: {
    name: 'lsblk -J',
    parse: parseLsblk,
    signatures: [/^\{?\s*"blockdevices"\s*:/],
    statement: /^(?:[{}[\]]|"\w)/,
  },
  corosync: {
    name: 'corosync.conf',
    parse: parseCorosync,
    signatures: [/^(?:totem|nodelist|quorum|logging|system|resources|qb|amf|service|aisexec|uidgid|nozzle|event)\s*\{/],
    statement: /[{}]|^[a-z_.]+:\s*\S+$/,
    path: /\/corosync\.conf$/,
    evidence: /^[ \t]{0,80}(?:totem|nodelist|quorum)[ \t]{0,80}\{/m,
  },
  'multipath-conf': {
    name: 'multipath.conf',
    parse: parseMultipathConf,
    signatures: [/^(?:defaults|blacklist|blacklist_exceptions|devices|multipaths|overrides)\s*\{/],
    statement: /[{}]/,
    path: /\/multipath\.conf$/,
    evidence: /^[ \t]{0,80}(?:(?:defaults|blacklist|multipaths|overrides|device)[ \t]{0,80}\{)/m,
  },
  drbd: {
    name: 'DRBD configuration',
    parse: parseDrbd,
    signatures: [
      /^(?:resource\s+(?:"[^"]*"|[^\s{']+)\s*(?:\{|#|$)|(?:global|common|skip)\s*(?:\{|$)|include\s+\S+\s*;)/,
    ],
    statement: /[{}]|;\s*(?:#.*)?$|^(?:resource|include)\s+\S+\s*(?:#.*)?$|^(?:global|common|skip)\s*(?:#.*)?$/,
    path: /(?:\.res|\/drbd\.conf|\/global_common\.conf)$/,
    evidence: /^[ \t]{0,80}(?:resource\s|common\s{0,80}\{|include\s.{0,200}(?:drbd|\.res))|usage-count/m,
  },
  'drbd-status': {
    name: 'drbdadm status',
    parse: parseDrbdStatus,
    signatures: [/^[^\s:]+ (?:node-id:\d+ )?role:(?:Primary|Secondary)(?: [a-z-]+:\S+)*$/],
    statement: /(?:^|\s)[a-z-]+:[\w[/]/,
  },
  'proc-drbd': {
    name: '/proc/drbd',
    parse: parseProcDrbd,
    signatures: [/^(?:version: \d\S* \(api:\d|\d+: cs:[A-Z]\w+ +(?:ro|st):)/],
    statement: /^(?:version|srcversion|GIT-hash|Transports|\d+:|ns:|\[[=>.]+\]|finish:|resync:|act_log:)/,
  },
  mount: {
    name: 'mount',
    parse: parseMountList,
    signatures: [/^\S+ on \/.* type \S+ \(r[ow]\b/],
    statement: /\son\s.*\stype\s/,
  },
  'sbd-dump': {
    name: 'sbd dump',
    parse: parseSbdDump,
    signatures: [/^(?:==Dumping header on disk |Header version\s+: \d|Timeout \((?:watchdog|msgwait)\)\s*:)/],
    statement: /^(?:==|(?:Header version|UUID|Number of slots|Sector size|Timeout \(\w+\))\s*:)/,
  },
  reactor: {
    name: 'drbd-reactor configuration',
    parse: parseReactor,
    signatures: [/^\[\[?(?:promoter|prometheus|umh|debugger|agentx|log)[.\]]|^snippets\s*=/],
    statement: /^(?:[[\]{}"']|[\w.-]+\s*=)/,
  },
  pcs: {
    name: 'pcs config',
    parse: parsePcs,
    signatures: [
      /^(?:Cluster Name:|(?:Corosync|Pacemaker) Nodes:|Resources:$|Stonith Devices:$|(?:Resource|Group|Clone|Master): \S+(?: \(class=|$)|\w+ Constraints:$|Cluster Properties:)/,
    ],
    statement: /^[A-Z][\w -]*:|^No \w+ (?:defined|set)$/,
  },
  crmsh: {
    name: 'crm configure show',
    parse: parseCrmsh,
    signatures: [
      /^(?:primitive\s+\S+\s+[\w@]|node\s+(?:\$id=\S+\s|\w+:\s)?\s*[\w."-]+(?::\w+)?\s*(?:\\|$|attributes|utilization)|(?:property|rsc_defaults|op_defaults)\s.*[=\\]|(?:col+ocation|order|location)\s+\S+\s.*[:\\]|fencing_topology\s|rsc_template\s)/,
    ],
    statement:
      /^(?:(?:node|primitive|group|clone|ms|master|location|col+ocation|order|property|rsc_\w+|op_\w+|fencing_topology|bundle|tag|role|acl_\w+|user|alert|monitor|xml|schema|params|meta|op|operations|utilization|attributes|rule|delete|rename|modgroup|crm)(?:\s|$)|[a-z$][\w-]*(?:\s.*)?(?:=|\\$|\s(?:ocf|lsb|systemd|stonith|-?inf):))/,
    path: /\.crm$/,
  },
  'gluster-text': {
    name: 'gluster volume info',
    parse: parseGlusterText,
    signatures: [
      /^(?:Volume Name\s*:|Status of volume: \S|Gluster process\s+(?:TCP )?Port|Number of Peers: \d|UUID\s+Hostname\s+State$|Brick [^\s/]+:\/\S*(?:$|\s+(?:N\/A|\d+)\s))/,
    ],
    statement:
      /^[\w. -]+:|^(?:Gluster process|Task Status|There are no active|UUID\s|Brick |\/|<gfid:|-{10})|(?:Daemon|Server) on |\s[YN]\s+(?:N\/A|\d+)$|^\S{40,43}$|\s(?:Connected|Disconnected)$/,
  },
  'multipath-list': {
    name: 'multipath -ll',
    parse: parseMultipathList,
    signatures: [/^(?:\w+: )?\S+\s+(?:\(\S+\)\s+)?dm-\d+\s+[^,]*,|^[|`\\_ -]+\d+:\d+:\d+:\d+\s+\w+\s+\d+:\d+\s/],
    statement: /dm-\d|size=|policy=|prio=|\d:\d|#:#|^[|`\\][ _-]|^\[|\s\|\s/,
  },
  sbd: {
    name: 'SBD settings',
    parse: assignmentParser('SBD_DEVICE', 'SBD_WATCHDOG_DEV', 'SBD_WATCHDOG_TIMEOUT'),
    signatures: [/^SBD_[A-Z_]+=/],
    statement: ASSIGNMENT,
  },
  initiator: {
    name: 'initiatorname.iscsi',
    parse: assignmentParser('InitiatorName'),
    signatures: [/^InitiatorName=/],
    statement: ASSIGNMENT,
  },
  'os-release': {
    name: 'os-release',
    parse: assignmentParser('ID', 'VERSION_ID'),
    signatures: [/^(?:PRETTY_NAME|VERSION_ID|NAME="[^"]*"$)/],
    statement: ASSIGNMENT,
  },
  addresses: {
    name: 'ip address',
    parse: parseAddresses,
    signatures: [/^\d+:\s+\S+\s+(?:inet6?\s|<[A-Z])/],
    statement: /^(?:\d+:\s|inet6?\s|link\/|valid_lft\s|altname\s|[\da-f]*[.:][\da-f.:]+$)/i,
    path: /\/addresses$/,
  },
  fstab: {
    name: 'fstab',
    parse: parseFstab,
    signatures: [
      /^(?:\S*[/=]\S*|\S+:\S+|tmpfs|proc|sysfs|devpts|none)\s+(?:\/\S*|none|swap)\s+[a-z][\w.,-]*(?:\s+\S+(?:\s+\d+){0,2})?\s*(?:#.*)?$/,
    ],
    statement: /^(?:\/|[A-Z]+=|\S+:\/|\S+\s+(?:\/|(?:none|swap)\s))/,
    path: /[/.]fstab$/,
  },
  exports: {
    name: 'exports',
    parse: parseExports,
    signatures: [/^(?:\/\S*|"\/[^"]*")\s+(?:-\S+\s+)?(?:[^\s(]+\s+)?[^\s(]*\([\w,=:/@. -]*\)/],
    statement: /^["/]|\((?:r[ow]|a?sync|fsid|no_)/,
    path: /[/.]exports$/,
  },
  hosts: {
    name: 'hosts file',
    parse: parseHosts,
    signatures: [
      /^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:]*)\s+[a-z\d][\w.-]*(?:\s+[\w.-]+)*\s*(?:#.*)?$/i,
    ],
    statement: /^[\da-f]*[.:][\da-f.:]+(?:%\S+)?(?:\s|$)/i,
  },
} satisfies Record<string, FormatSpec>;

/** Commands are not in sections, because they are applied across files. */
const COMMAND_NAMES = {
  'pcs-commands': 'pcs commands',
  'crm-commands': 'crm commands',
  'gluster-commands': 'gluster commands',
};

export type SectionFormat = keyof typeof SPECS;
export type Format = SectionFormat | keyof typeof COMMAND_NAMES;

export const FORMATS: Readonly<Record<SectionFormat, FormatSpec>> = SPECS;
const IDS = Object.keys(SPECS) as readonly SectionFormat[];

export const FORMAT_NAMES = {
  ...Object.fromEntries(IDS.map((id) => [id, SPECS[id].name])),
  ...COMMAND_NAMES,
} as Readonly<Record<Format, string>>;

type ContentOf<F extends Format> = F extends SectionFormat
  ? ReturnType<(typeof SPECS)[F]['parse']>
  : F extends 'gluster-commands'
    ? readonly GlusterVolumeInfo[]
    : PacemakerConfig;

/** The parsed content of one section of a file, or the result of commands. It is called a document. */
export type ConfigDocument<F extends Format = Format> = F extends Format
  ? Located & Pick<Section, 'path' | 'host'> & { readonly format: F; readonly content: ContentOf<F> }
  : never;

/** The format of a line, if only one format can contain such a line. */
export function formatOfLine(line: string): SectionFormat | undefined {
  const start = line.slice(0, 400).trim();
  return IDS.find((id) => FORMATS[id].signatures.some((signature) => signature.test(start)));
}

export function formatOfPath(path: string): SectionFormat | undefined {
  return IDS.find((id) => FORMATS[id].path?.test(`/${path}`));
}

/** Confirms a format guessed from the first lines, by the file's path or by further evidence in its text. */
export function isConfirmed(format: SectionFormat, path: string, lines: readonly string[]): boolean {
  return formatOfPath(path) === format || (FORMATS[format].evidence?.test(lines.join('\n')) ?? true);
}
