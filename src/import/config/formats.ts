/** The name of each format, as messages and the manual give it. */
export const FORMAT_NAMES = {
  drbd: 'DRBD configuration',
  'drbd-status': 'drbdadm status',
  'proc-drbd': '/proc/drbd',
  cib: 'Pacemaker CIB',
  crmsh: 'crm configure show',
  pcs: 'pcs config',
  'pcs-commands': 'pcs commands',
  'crm-commands': 'crm commands',
  'crm-mon': 'pcs status or crm_mon',
  'crm-mon-xml': 'crm_mon XML',
  corosync: 'corosync.conf',
  reactor: 'drbd-reactor configuration',
  'gluster-text': 'gluster volume info',
  'gluster-xml': 'gluster volume info --xml',
  'gluster-commands': 'gluster commands',
  fstab: 'fstab',
  mount: 'mount',
  exports: 'exports',
  'multipath-conf': 'multipath.conf',
  'multipath-list': 'multipath -ll',
  lsblk: 'lsblk -J',
  hosts: 'hosts file',
  addresses: 'ip address',
  'os-release': 'os-release',
  sbd: 'SBD settings',
  'sbd-dump': 'sbd dump',
  initiator: 'initiatorname.iscsi',
} as const;
export type Format = keyof typeof FORMAT_NAMES;

/** The formats of sections. Commands are not in sections, because they are applied across files. */
export type SectionFormat = Exclude<Format, `${string}-commands`>;

export const PACEMAKER_CONFIGURATION = ['cib', 'crmsh', 'pcs', 'pcs-commands', 'crm-commands'] as const;
/** The Pacemaker configuration formats, plus the formats that give only a cluster's nodes and status. */
export const PACEMAKER_FORMATS = [...PACEMAKER_CONFIGURATION, 'crm-mon', 'crm-mon-xml'] as const;

/** For each format, a top-level line that occurs in no other format. The first match wins. */
const SIGNATURES: readonly (readonly [SectionFormat, RegExp])[] = [
  ['cib', /^<(?:cib|configuration|resources|constraints)(?:[\s>]|$)/],
  ['gluster-xml', /^<cliOutput[\s>]/],
  ['crm-mon-xml', /^<(?:crm_mon[\s>]|pacemaker-result\s.*crm_mon)/],
  [
    'crm-mon',
    /^(?:Cluster name: \S+$|Status of pacemakerd: |(?:Cluster Summary|Node List|Full [Ll]ist of [Rr]esources):$|(?:\* )?(?:Stack: (?:corosync|openais|cman|classic|[Hh]eartbeat)|Current DC: |Last updated: \w{3} \w{3} |Online: \[ |(?:Clone|Master\/Slave) Set: |\S+\s+\((?:ocf|stonith|systemd|lsb):\S+\):\s))/,
  ],
  [
    'crm-mon',
    /^(?:Failed (?:Resource |Fencing )?[Aa]ctions:$|(?:\* )?(?:OFFLINE: \[ |Node \S+(?: \(\S+\))?: (?:UNCLEAN|OFFLINE)|\S+_\d+ (?:on \S+ '[^']+' \(-?\d+\): call=|\(node=\S+ call=)))|^\* \S+ (?:\S+-interval )?\w+ on \S+ (?:returned '|could not be executed \()/,
  ],
  ['lsblk', /^\{?\s*"blockdevices"\s*:/],
  ['corosync', /^(?:totem|nodelist|quorum|logging|system|resources|qb|amf|service|aisexec|uidgid|nozzle|event)\s*\{/],
  ['multipath-conf', /^(?:defaults|blacklist|blacklist_exceptions|devices|multipaths|overrides)\s*\{/],
  ['drbd', /^(?:resource\s+(?:"[^"]*"|[^\s{']+)\s*(?:\{|#|$)|(?:global|common|skip)\s*(?:\{|$)|include\s+\S+\s*;)/],
  ['drbd-status', /^[^\s:]+ (?:node-id:\d+ )?role:(?:Primary|Secondary)(?: [a-z-]+:\S+)*$/],
  ['proc-drbd', /^(?:version: \d\S* \(api:\d|\d+: cs:[A-Z]\w+ +(?:ro|st):)/],
  ['mount', /^\S+ on \/.* type \S+ \(r[ow]\b/],
  ['sbd-dump', /^(?:==Dumping header on disk |Header version\s+: \d|Timeout \((?:watchdog|msgwait)\)\s*:)/],
  ['reactor', /^\[\[?(?:promoter|prometheus|umh|debugger|agentx|log)[.\]]|^snippets\s*=/],
  [
    'pcs',
    /^(?:Cluster Name:|(?:Corosync|Pacemaker) Nodes:|Resources:$|Stonith Devices:$|(?:Resource|Group|Clone|Master): \S+(?: \(class=|$)|\w+ Constraints:$|Cluster Properties:)/,
  ],
  [
    'crmsh',
    /^(?:primitive\s+\S+\s+[\w@]|node\s+(?:\$id=\S+\s|\w+:\s)?\s*[\w."-]+(?::\w+)?\s*(?:\\|$|attributes|utilization)|(?:property|rsc_defaults|op_defaults)\s.*[=\\]|(?:col+ocation|order|location)\s+\S+\s.*[:\\]|fencing_topology\s|rsc_template\s)/,
  ],
  [
    'gluster-text',
    /^(?:Volume Name\s*:|Status of volume: \S|Gluster process\s+(?:TCP )?Port|Number of Peers: \d|UUID\s+Hostname\s+State$|Brick [^\s/]+:\/\S*(?:$|\s+(?:N\/A|\d+)\s))/,
  ],
  ['multipath-list', /^(?:\w+: )?\S+\s+(?:\(\S+\)\s+)?dm-\d+\s+[^,]*,|^[|`\\_ -]+\d+:\d+:\d+:\d+\s+\w+\s+\d+:\d+\s/],
  ['sbd', /^SBD_[A-Z_]+=/],
  ['initiator', /^InitiatorName=/],
  ['os-release', /^(?:PRETTY_NAME|VERSION_ID|NAME="[^"]*"$)/],
  ['addresses', /^\d+:\s+\S+\s+(?:inet6?\s|<[A-Z])/],
  [
    'fstab',
    /^(?:\S*[/=]\S*|\S+:\S+|tmpfs|proc|sysfs|devpts|none)\s+(?:\/\S*|none|swap)\s+[a-z][\w.,-]*(?:\s+\S+(?:\s+\d+){0,2})?\s*(?:#.*)?$/,
  ],
  ['exports', /^(?:\/\S*|"\/[^"]*")\s+(?:-\S+\s+)?(?:[^\s(]+\s+)?[^\s(]*\([\w,=:/@. -]*\)/],
  ['hosts', /^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:]*)\s+[a-z\d][\w.-]*(?:\s+[\w.-]+)*\s*(?:#.*)?$/i],
];

/** The format of a line, if only one format can contain such a line. */
export function formatOfLine(line: string): SectionFormat | undefined {
  const start = line.slice(0, 400).trim();
  return SIGNATURES.find(([, signature]) => signature.test(start))?.[0];
}

const FILE_NAMES: readonly (readonly [SectionFormat, RegExp])[] = [
  ['drbd', /(?:\.res|\/drbd\.conf|\/global_common\.conf)$/],
  ['corosync', /\/corosync\.conf$/],
  ['multipath-conf', /\/multipath\.conf$/],
  ['fstab', /[/.]fstab$/],
  ['exports', /[/.]exports$/],
  ['crmsh', /\.crm$/],
  ['addresses', /\/addresses$/],
];

/** The format that a path suggests. It applies only if the first statement of the file suggests none. */
export function formatOfPath(path: string): SectionFormat | undefined {
  return FILE_NAMES.find(([, name]) => name.test(`/${path}`))?.[0];
}

/** Extra evidence required for these formats, because many programs have sections named `global`, `devices` or `logging`. */
const EVIDENCE: Partial<Record<Format, RegExp>> = {
  drbd: /^[ \t]{0,80}(?:resource\s|common\s{0,80}\{|include\s.{0,200}(?:drbd|\.res))|usage-count/m,
  corosync: /^[ \t]{0,80}(?:totem|nodelist|quorum)[ \t]{0,80}\{/m,
  'multipath-conf': /^[ \t]{0,80}(?:(?:defaults|blacklist|multipaths|overrides|device)[ \t]{0,80}\{)/m,
};

/** Confirms a format guessed from the first lines, by the file's path or by further evidence in its text. */
export function isConfirmed(format: Format, path: string, lines: readonly string[]): boolean {
  return formatOfPath(path) === format || (EVIDENCE[format]?.test(lines.join('\n')) ?? true);
}
