import type { TargetOs } from '#core/model/design.ts';

/** A group of operating systems that use the same names for most packages and services. */
export type SystemFamily = 'debian' | 'red-hat' | 'suse';

/**
 * The pcs release that introduced a syntax (its CHANGELOG.md). 0.11.7 deprecates `--group` and clone options without `meta`.
 * 0.12 also deprecates a score without `score=` and a rule in several arguments.
 */
export type PcsSyntax = '0.10' | '0.11.7' | '0.12';

/** What differs between the target systems, beyond the names that a whole family shares. */
export interface TargetSystem {
  readonly family: SystemFamily;
  /** The major version of Corosync. Version 2 has no knet, and at most two rings. */
  readonly corosync: 2 | 3;
  /** The CIB version of the system's oldest Pacemaker, which rejects a newer CIB and upgrades an older CIB. */
  readonly cib: { readonly schema: string; readonly featureSet: string };
  /** The newest syntax that the pcs of the system accepts. */
  readonly pcs: PcsSyntax;
  /** Packages with the OCF agents and the programs that they call, if the cluster packages do not include them. */
  readonly resourceAgents: readonly string[];
  /** The release of resource-agents: 12 for 4.12. Undefined if the vendor backports so much that it does not determine the behavior. */
  readonly agentsRelease: number | undefined;
  /** The packages with the fence agents. `separate` lists the agents that are packaged individually. */
  readonly fenceAgents: { readonly packages: readonly string[]; readonly separate: 'all' | readonly string[] };
  /** True if the GFS2 and OCFS2 kernel modules are separate packages. */
  readonly hasKmpPackages: boolean;
  /**
   * True if the system's DRBD tools are older than 9.28 and its Pacemaker is 2.1.7 or newer. The fence handler then cannot read the state of the
   * peer, and would always wait for its full timeout. The bundle calls it through a wrapper.
   */
  readonly hasSlowFenceHandler: boolean;
  /** True if `iptables -n -L` is known to list protocols by number, as 1.8.9 and 1.8.10 do. */
  readonly listsProtocolNumbers: boolean;
  /** The DNF module that has to be enabled for 389 Directory Server. */
  readonly ldapModule: string | undefined;
  /** True if postfix.service only runs `/bin/true`, and the daemon is the instance `postfix@-`. */
  readonly hasPostfixInstances: boolean;
  /** True if Cyrus keeps its pid file among its data by default (imapd.conf(5) of Cyrus 3.10, master_pid_file). */
  readonly hasCyrusPidInData: boolean;
  /** True if the system is known to package NFS-Ganesha 6.2 or later, which no longer answers READ_PLUS wrongly. */
  readonly hasFixedGanesha: boolean;
  /** The default major version of PostgreSQL, where it is part of the unit and the paths. */
  readonly postgresqlVersion: number | undefined;
  /** The data directory that is compiled into MariaDB. Debian's package changed it in 1:11.8.6-5. */
  readonly mariadbDirectory: string;
  /** True if SELinux is enforcing by default. */
  readonly hasSelinux: boolean;
  /** The folder with the environment files of services. */
  readonly defaultsFolder: 'etc/default' | 'etc/sysconfig';
  readonly lvm: { readonly hasDevicesFile: boolean; readonly hasAutoactivation: boolean };
  /** Whether the nfsserver agent has `nfs_server_scope` (since 4.10), and where the NFS server reads its settings. */
  readonly nfs: { readonly hasServerScope: boolean; readonly confPath: string };
  /** The repository that provides GlusterFS, if that is not the system's own. */
  readonly glusterSource: 'own' | 'storage-sig' | 'package-hub' | 'unknown';
}

const PACEMAKER_2_1_2 = { schema: 'pacemaker-3.7', featureSet: '3.11.0' } as const;
const PACEMAKER_2_1_5 = { schema: 'pacemaker-3.9', featureSet: '3.16.1' } as const;

const DEBIAN: TargetSystem = {
  family: 'debian',
  corosync: 3,
  cib: PACEMAKER_2_1_5,
  pcs: '0.10',
  // The Filesystem agent calls fuser, but its package does not depend on psmisc.
  resourceAgents: ['resource-agents', 'psmisc'],
  agentsRelease: undefined,
  fenceAgents: { packages: ['fence-agents'], separate: [] },
  hasKmpPackages: false,
  hasSlowFenceHandler: false,
  listsProtocolNumbers: false,
  ldapModule: undefined,
  hasPostfixInstances: true,
  hasCyrusPidInData: false,
  hasFixedGanesha: false,
  postgresqlVersion: 15,
  mariadbDirectory: '/var/lib/mysql',
  hasSelinux: false,
  defaultsFolder: 'etc/default',
  lvm: { hasDevicesFile: false, hasAutoactivation: true },
  nfs: { hasServerScope: true, confPath: 'etc/nfs.conf.d/quorate.conf' },
  glusterSource: 'own',
};

/** Ubuntu packages supported and unsupported agents separately. */
const UBUNTU: TargetSystem = {
  ...DEBIAN,
  resourceAgents: ['resource-agents-base', 'resource-agents-extra', 'psmisc'],
  fenceAgents: { packages: ['fence-agents-base', 'fence-agents-extra'], separate: [] },
};

const RED_HAT: TargetSystem = {
  ...DEBIAN,
  family: 'red-hat',
  resourceAgents: [],
  fenceAgents: { packages: [], separate: 'all' },
  hasPostfixInstances: false,
  postgresqlVersion: undefined,
  hasSelinux: true,
  defaultsFolder: 'etc/sysconfig',
  lvm: { hasDevicesFile: true, hasAutoactivation: true },
  glusterSource: 'storage-sig',
};

const SUSE: TargetSystem = {
  ...DEBIAN,
  family: 'suse',
  resourceAgents: [],
  hasKmpPackages: true,
  hasPostfixInstances: false,
  postgresqlVersion: undefined,
  defaultsFolder: 'etc/sysconfig',
  glusterSource: 'package-hub',
};

/** The properties of each target OS. Its available storage stacks are in `lifeCycle.ts`, with the sources that the rules cite. */
export const TARGET_SYSTEMS: Readonly<Record<TargetOs, TargetSystem>> = {
  'debian-12': { ...DEBIAN, agentsRelease: 12, listsProtocolNumbers: true },
  'debian-13': {
    ...DEBIAN,
    pcs: '0.12',
    agentsRelease: 16,
    // fence-agents installs fence-agents-all, which only suggests the fence_sbd package.
    fenceAgents: { packages: ['fence-agents'], separate: ['fence_sbd'] },
    hasSlowFenceHandler: true,
    hasPostfixInstances: false,
    hasCyrusPidInData: true,
    hasFixedGanesha: true,
    postgresqlVersion: 17,
  },
  'ubuntu-22.04': {
    ...UBUNTU,
    cib: PACEMAKER_2_1_2,
    agentsRelease: 7,
    postgresqlVersion: 14,
    lvm: { ...UBUNTU.lvm, hasAutoactivation: false },
    nfs: { ...UBUNTU.nfs, hasServerScope: false },
  },
  'ubuntu-24.04': { ...UBUNTU, pcs: '0.11.7', agentsRelease: 13, listsProtocolNumbers: true, postgresqlVersion: 16 },
  'ubuntu-26.04': {
    ...UBUNTU,
    pcs: '0.12',
    agentsRelease: 17,
    hasSlowFenceHandler: true,
    hasPostfixInstances: false,
    hasCyrusPidInData: true,
    hasFixedGanesha: true,
    postgresqlVersion: 18,
    mariadbDirectory: '/var/lib/mariadb',
  },
  'el-8': {
    ...RED_HAT,
    ldapModule: '389-ds:1.4',
    lvm: { ...RED_HAT.lvm, hasDevicesFile: false },
    nfs: { hasServerScope: false, confPath: 'etc/nfs.conf' },
  },
  'el-9': { ...RED_HAT, pcs: '0.11.7' },
  'el-10': { ...RED_HAT, pcs: '0.12', glusterSource: 'unknown' },
  'sles-15': { ...SUSE, corosync: 2 },
  // fence-agents installs fence-agents-all, which omits fence_virsh (openSUSE Factory, fence-agents.spec 4.16).
  'sles-16': { ...SUSE, hasSelinux: true, fenceAgents: { packages: [], separate: 'all' } },
};

export function systemFamily(targetOs: TargetOs): SystemFamily {
  return TARGET_SYSTEMS[targetOs].family;
}
