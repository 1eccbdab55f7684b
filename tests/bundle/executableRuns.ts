import type { Stubbed } from '../support/stubbedRun.ts';

export interface ExecutableRun extends Stubbed {
  /** The paths of this kind of file, without `hosts/NAME/`. */
  readonly path: RegExp;
  /** What the calls of the stubs, followed by the output, must match. */
  readonly does: RegExp;
}

const silent = (names: string) => Object.fromEntries(names.split(' ').map((name) => [name, '']));

/** Empty disks, on a host that is set up for LVM. */
const EMPTY = {
  ...silent('pvcreate vgcreate lvcreate vgchange vgs pgrep'),
  blkid: 'exit 2',
  drbdadm: 'echo Primary',
  lvmconfig: `case $* in *system_id*) echo 'system_id_source="uname"' ;; *) echo "\${1#*/}=1" ;; esac`,
};
const DISKS = Object.fromEntries(
  ['drbd0', 'vdb', 'vdc', ...['kolab', 'guests', 'mail', 'database'].map((name) => `mapper/${name}`)].map((name) => [
    `dev/${name}`,
    '',
  ]),
);
/** Nothing is mounted until it was asked for. */
const MOUNTS = { mount: 'echo "${*: -1}" >>mounted', mountpoint: 'grep -qsxF "${*: -1}" mounted' };

/** One run to the end for each kind of executable file. */
export const EXECUTABLE_RUNS: readonly ExecutableRun[] = [
  {
    // tests/integration/runbook*.test.ts and fullDrill.test.ts carry out the steps.
    path: /^runbook\/\d\d-[\w-]+\.sh$/,
    args: ['--dry-run'],
    stubs: { id: 'echo 0' },
    does: /^- .*\n[^]*would /m,
  },
  {
    path: /^cluster\/mkfs\.sh$/,
    env: { CONFIRM: 'kolab' },
    stubs: { ...EMPTY, ...silent('mkfs.xfs mkfs.ext4') },
    does: /^mkfs\.\w+ .*\/dev\/drbd0$/m,
  },
  { path: /^cluster\/pcs-setup\.sh$/, stubs: silent('pcs'), does: /^pcs resource create [^]*^pcs constraint /m },
  {
    path: /^cluster\/sbd-disks\.sh$/,
    env: { CONFIRM: 'sbd1' },
    stubs: { ...EMPTY, sbd: '[ "${*: -1}" = create ]' },
    does: /^sbd -d \/dev\/mapper\/sbd .* create$/m,
  },
  {
    path: /^etc\/drbd\.d\/fence-peer\.sh$/,
    stubs: {
      cibadmin: `echo '<node_state uname="bob" in_ccm="0"/>'`,
      '/usr/lib/drbd/crm-fence-peer.sh': 'cibadmin -Q',
      '/usr/lib/drbd/crm-fence-peer.9.sh': 'cibadmin -Q',
    },
    does: /in_ccm="false"/,
  },
  {
    path: /^etc\/drbd\.d\/local-peers\.sh$/,
    args: ['2', 'handler'],
    stubs: { drbdsetup: "printf 'exists peer-node-id:%s x\\n' 2 1", handler: 'drbdsetup events2' },
    does: /^drbdsetup events2\nexists peer-node-id:1 x\n$/m,
  },
  {
    path: /^etc\/drbd\.d\/switchover-.*\.sh$/,
    args: ['start'],
    stubs: { ...MOUNTS, drbdadm: 'echo Connected', systemctl: '' },
    does: /^drbdadm primary [^]*^mount [^]*^systemctl start /m,
  },
  {
    path: /^etc\/drbd\.d\/takeover\.sh$/,
    args: ['start', '--production-is-off'],
    stubs: { ...MOUNTS, ...silent('drbdadm systemctl'), drbdsetup: 'echo " disk:UpToDate"', ping: 'false' },
    does: /^drbdadm primary [^]*^mount [^]*^systemctl start /m,
  },
  {
    path: /^etc\/systemd\/system\/.*\/quorate-locks\.sh$/,
    files: { locked: '' },
    stubs: { find: "printf 'locked\\0'", flock: '[ -e waited ] || exit 75', sleep: ': >waited' },
    does: /The lock on locked was released/,
  },
  {
    // tests/integration/mountMonitor.test.ts runs it on real filesystems.
    path: /^etc\/systemd\/system\/quorate-filesystems\.sh$/,
    stubs: {
      ...silent('systemctl crm_resource'),
      cibadmin: `printf '%s\\n' '<primitive id="p_fs" type="Filesystem">' '<nvpair name="directory" value="/mnt"/>' '</primitive>'`,
      crm_node: 'echo alice',
      findmnt: 'echo btrfs rw ro,space_cache',
    },
    does: /^crm_resource --fail --resource p_fs --node alice$/m,
  },
  {
    // tests/integration/pacemaker/retries.test.ts runs it with the real scheduler.
    path: /^etc\/systemd\/system\/quorate-starts\.sh$/,
    files: {
      'cib.xml': `<cib dc-uuid="1">
<node_state id="1" uname="alice">
<nvpair name="fail-count-p_ip#start_0" value="INFINITY"/>
`,
    },
    stubs: {
      ...silent('systemctl crm_resource sleep rm'),
      cibadmin: 'cat cib.xml',
      mktemp: 'mkdir work && echo work',
      crm_node: 'echo alice',
      crm_simulate: `{ grep -q fail-count "$4" || echo '<rsc_op operation="start" operation_key="p_ip_start_0" on_node="alice">'; } >"$6"`,
    },
    does: /^crm_resource --cleanup .*--resource p_ip --node alice /m,
  },
  {
    path: /^gluster-prepare\.sh$/,
    files: { ...DISKS, 'etc/fstab': '' },
    stubs: { ...EMPTY, ...MOUNTS, ...silent('mkfs.xfs systemctl'), findmnt: 'false' },
    does: /^mkfs\.xfs [^]*^mount [^]*^systemctl enable --now glusterd/m,
  },
  {
    path: /^gluster\/clients\.sh$/,
    files: { 'etc/fstab': '' },
    stubs: { ...MOUNTS, ...silent('chattr sleep'), uname: 'echo kolab1' },
    does: /^mount \/srv\/kolab$/m,
  },
  {
    path: /^gluster\/setup-.*\.sh$/,
    stubs: {
      gluster: `case $* in
  *'pool list') seq -f '%g Connected' 9 ;;
  *'volume create'*) : >created ;;
  *'volume info'*) [ -e created ] ;;
esac`,
    },
    does: /peer probe [^]*volume create [^]*volume start /,
  },
  {
    path: /^iscsi-initiator\.sh$/,
    files: { 'etc/iscsi/iscsid.conf': 'node.session.auth.password = twelve-letters\n' },
    stubs: silent('iscsiadm'),
    does: /-o new\n[^]*--login$/m,
  },
  { path: /^(drbd|san)\/prepare-.*\.sh$/, files: DISKS, stubs: EMPTY, does: /^blkid [^]*^vgcreate [^]*^lvcreate /m },
  { path: /^(drbd|san)\/join-.*\.sh$/, files: DISKS, stubs: EMPTY, does: /^vgchange --lock-start /m },
  {
    path: /^san\/lio-.*\.sh$/,
    stubs: silent('targetcli'),
    does: /^targetcli \/iscsi create [^]*luns create [^]*^targetcli saveconfig/m,
  },
];
