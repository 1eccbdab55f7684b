import type { Command } from '#formats/config/command.ts';

// What the import knows about programs: how a call starts, and whether it changes anything.

/** The words that may come before a program without changing what it does. The group is the host that `ssh` runs it on. */
export const WRAPPER = String.raw`(?:sudo(?: -[ug] \S+| -[A-Za-z]+){0,3} |ssh(?: -[A-Za-z]+){0,3} (?:\S+@)?([\w.-]+) ["']?|timeout \d+ |(?:if|then|else|do|time|!) ){0,4}(?:/(?:usr/(?:local/)?)?s?bin/)?`;

/** The start of a call of the programs whose commands are applied. `g` is the function that the scripts of a bundle use for `gluster`. */
export const APPLIED_CALL = [
  String.raw`pcs (?:-f ?\S+ |--\S+ ){0,4}(?:resource|stonith|constraint|property|cluster|node|host|quorum|qdevice|status|config|alert|tag|acl|booth)`,
  String.raw`crm (?:-[cf] \S+ |-[\w-]+ ){0,4}(?:conf\w*|res\w*|node|cluster|status|cib|maintenance|corosync)`,
  String.raw`gluster (?:--\S+ ){0,4}(?:v|vol|volume|peer|pool|snapshot)`,
  String.raw`g (?:--\S+ ){0,4}(?:vol|volume|peer)`,
]
  .map((call) => `${call}(?= |$)`)
  .join('|');

/** The start of a call of other programs that is distinct enough to be recognized without a prompt. */
export const OTHER_CALL = [
  String.raw`drbd(?:adm|setup|meta) (?:-|(?:up|down|(?:at|de)tach|(?:dis)?connect|primary|secondary|adjust|create-md|wipe-md|invalidate|outdate|resize|verify|new-|net-options|disk-options|(?:pause|resume)-|status|show|dump|role|cstate|dstate))`,
  String.raw`(?:systemctl(?: --\S+){0,3}|drbd-reactorctl) (?:(?:re)?start|stop|(?:en|dis)able|(?:un)?mask|(?:daemon-)?reload|evict|status)`,
  String.raw`(?:apt(?:-get)?|yum|dnf|zypper)(?: -\S+){0,3} (?:install|remove|purge|up(?:date|grade))`,
  String.raw`linstor (?:node|resource|storage-pool|volume)\S* [a-z]+`,
  String.raw`(?:crm_[a-z]+|cibadmin|stonith_admin|corosync-[a-z]+|mkfs\S*|wipefs|parted|fdisk|u?mount|exportfs|iscsiadm|multipath|mpathconf|sbd|targetcli|firewall-cmd|iptables|mkdir|ch(?:own|mod)|s?cp|mv|rm|ln|sed|lsblk|cat|vim?|nano|tee) (?:[-/>]|[\w.-]+:/)`,
  String.raw`passwd (?:hacluster|root)|modprobe \w|setenforce \d|dd if=|ip (?:a|addr|link) (?:add|del|set) |(?:service|chkconfig) \S+ (?:(?:re)?start|stop|on|off)$`,
  String.raw`(?:pv|vg|lv)(?:create|remove|extend|change) [\w/-]`,
  String.raw`echo .*(?:>|\| *(?:sudo )?tee )`,
].join('|');

/** The commands that print configuration or status. Even after a `#` or without a prompt, they introduce their output. */
export const SHOWS_CONFIGURATION =
  /^(?:sudo )?(?:cat \S+|drbdadm dump.*|drbd(?:adm|setup) (?:status|show)(?: \S+){0,3}|crm conf\w* show|pcs (?:config|status|cluster cib).*|crm status.*|crm_mon(?: -.*)?|cibadmin (?:-Q|--query).*|gluster (?:v\w* (?:info|status|heal \S+ info)|peer status|pool list).*|lsblk -.*|multipath -l.*)$/;

const NEVER_CHANGES =
  /^(?:cat|less|more|head|tail|[ez]?grep|rg|ls|ll|cd|pwd|which|file|stat|find|df|du|free|ps|top|w|who|id|uname|uptime|date|hostname|history|man|echo|printf|awk|cut|sort|uniq|wc|diff|xmllint|jq|dmesg|journalctl|ping|ss|netstat|getent|lsblk|blkid|findmnt|lsmod|modinfo|lsof|lsscsi|lsb_release|[pvl][vg](?:s|display|scan)|showmount|rpcinfo|drbd-overview|crm_(?:mon|verify|simulate|report)|corosync-(?:quorumtool|cmapctl)|watch|clear|exit|logout|su|sudo|ssh|sleep|set|export|true|false|yes|test|\[\[?|for|while|until|case|esac|done|fi|else|then|do|break|continue|return|local|read|[{}:])$/;

/** For programs that both print and change: the arguments with which they only print. */
const ONLY_PRINTS: readonly (readonly [RegExp, RegExp])[] = [
  [
    /^pcs$/,
    /^(?:status|config(?! (?:checkpoint )?restore)|cluster (?:cib|verify|corosync|report)(?: |$)|cluster config$|(?:resource|stonith|constraint|property|quorum|node|tag|alert|acl|cluster(?= ))(?: (?:location|order|colocation|ticket|level|group|sbd|op|defaults|failcount|device|attribute|utilization|history)){0,2}(?:$| (?:show|config|status|list|describe|agents|standards|providers|relations|ref|verify)(?: |$))|$)/,
  ],
  [
    /^crm$/,
    /^(?:\S+$|status|ra |history |cib (?:new|use|list|diff)|\S+ (?:show|status|list|verify|locate|constraints|scores|operations|ptest|simulate|help|up|cd|end|exit|quit|bye|conf\w*)(?: |$)|$)/,
  ],
  [
    /^gluster$/,
    /^(?:\S+ (?:info|status|list|get|top|profile|statedump|help)(?: |$)|\S+ heal \S+ (?:info|statistics)|.* (?:status|list)$|\S*$)/,
  ],
  [/^drbd(?:adm|setup)$/, /^(?:status|show|dump|role|cstate|dstate|get-gi|events2|sh-|help|$)/],
  [/^(?:systemctl|drbd-reactorctl)$/, /^(?:status|show|cat|ls|list-|is-|$)/],
  [/^ip$/, /^(?!.*\b(?:add|del\w*|set|flush|replace|change)\b)/],
  [/^iscsiadm$/, /^(?:session|iface|host)(?: \d)?$/],
  [/^sbd$/, /\b(?:dump|list|query-watchdog)$/],
  [/^linstor$/, /\b(?:list\S*|l)(?: |$)/],
  [/^(?:mount|targetcli)$/, /^(?:ls|$)/],
  [/^multipathd$/, /^(?:show|list)/],
];
/** The same for programs whose options decide. */
const PRINTING_OPTIONS: readonly (readonly [RegExp, RegExp])[] = [
  [/./, /^--(?:help|version)$/],
  [/^(?:cibadmin|crm_attribute|crm_resource)$/, /^(?:-[QGLW]\w*|--(?:query\S*|list\S*|locate|why|get-parameter))$/],
  [/^multipath$/, /^-(?:l+|[tTd])$/],
  [/^(?:corosync-cfgtool|exportfs)$/, /^-[snv]+$/],
  [/^(?:rpm|dpkg|fdisk|iptables|stonith_admin|crm_node)$/, /^-(?:q\w*|[lLnS])$/],
  [/^drbdadm$/, /^(?:-[Vd]|--dry-run)$/],
];

/** Whether a call may change the system. That is assumed of every program that is not known. */
export function mayChangeSystem({ program, words }: Pick<Command, 'program' | 'words'>): boolean {
  if (NEVER_CHANGES.test(program)) return false;
  if (program === 'sed') return words.some((word) => /^(?:-[a-zA-Z]*i|--in-place)/.test(word));
  if (PRINTING_OPTIONS.some(([name, option]) => name.test(program) && words.some((word) => option.test(word))))
    return false;
  const operands = words.filter((word, index) => !word.startsWith('-') && !/^-[cf]$/.test(words[index - 1] ?? ''));
  const text = operands.slice(0, 20).join(' ').slice(0, 400);
  // Without operands, these options select what mount does.
  if (program === 'mount' && words.some((word) => /^-\w*a/.test(word))) return true;
  return !ONLY_PRINTS.some(([name, pattern]) => name.test(program) && pattern.test(text));
}

/** The format of the commands of each program whose commands are applied. */
export const COMMAND_FORMATS: ReadonlyMap<string, 'pcs-commands' | 'crm-commands' | 'gluster-commands'> = new Map([
  ['pcs', 'pcs-commands'],
  ['crm', 'crm-commands'],
  ['gluster', 'gluster-commands'],
] as const);
