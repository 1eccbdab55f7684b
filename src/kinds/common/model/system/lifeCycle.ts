import type { TargetOs } from '#core/model/design.ts';
import type { Source } from '#core/rules/rule.ts';

/** Storage software that not every target OS provides. */
export type Stack = 'drbd-8.4' | 'drbd-9' | 'dlm' | 'gfs2' | 'ocfs2' | 'glusterfs';

/** The availability of a storage stack on a target system. */
export interface SupportStatus {
  /** `included`: part of the distribution. `elsewhere`: third-party packages. `absent`: no packages are known. */
  readonly have: 'included' | 'elsewhere' | 'absent';
  /** Message text: the source, to follow "comes" ("as packages of LINBIT"), or the reason for absence, to follow "is" ("gone"). */
  readonly where: string;
  readonly source: Source;
}

export const STACK_NAMES: Readonly<Record<Stack, string>> = {
  'drbd-8.4': 'DRBD 8.4',
  'drbd-9': 'DRBD 9',
  dlm: 'DLM',
  gfs2: 'GFS2',
  ocfs2: 'OCFS2',
  glusterfs: 'GlusterFS',
};

type Statuses = Readonly<Partial<Record<TargetOs, SupportStatus>>>;

const SOURCES = {
  linbit: {
    title: 'LINBIT, DRBD 9: supported distributions',
    url: 'https://github.com/LINBIT/drbd/blob/master/README.md',
  },
  linbitDebian: { title: 'LINBIT, DRBD 9 on Debian', url: 'https://github.com/LINBIT/drbd/issues/34' },
  inTree: {
    title: 'LINBIT, DRBD module of distribution kernels',
    url: 'https://github.com/LINBIT/drbd/issues/10',
  },
  elrepo: { title: 'ELRepo, kmod-drbd84 for EL 9', url: 'https://github.com/jfut/ganeti-rpm/issues/52' },
  suse: {
    title: 'SUSE Linux Enterprise High Availability 15, administration guide',
    url: 'https://documentation.suse.com/sle-ha/15-SP5/html/SLE-HA-all/book-administration.html',
  },
  suse16: {
    title: 'SUSE Linux Enterprise High Availability 16.0, release notes',
    url: 'https://github.com/SUSE/release-notes/blob/main/adoc/sleha/version160.adoc',
  },
  dlmRedHat: {
    title: 'Red Hat, support policies for RHEL Resilient Storage: dlm',
    url: 'https://access.redhat.com/articles/3068921',
  },
  dlmGone: {
    title: 'CentOS Stream 10 package set, removal of dlm',
    url: 'https://github.com/minimization/content-resolver-input/pull/1266',
  },
  gfs2Debian: { title: 'Debian, package gfs2-utils', url: 'https://packages.debian.org/src:gfs2-utils' },
  gfs2Ubuntu: { title: 'Ubuntu, package gfs2-utils', url: 'https://packages.ubuntu.com/noble/gfs2-utils' },
  gfs2RedHat: {
    title: 'Red Hat, support policies for RHEL Resilient Storage',
    url: 'https://access.redhat.com/articles/3244841',
  },
  gfs2Gone: {
    title: 'CentOS Stream 10 package set, removal of gfs2-utils',
    url: 'https://github.com/minimization/content-resolver-input/pull/1247',
  },
  ocfs2Debian: { title: 'Debian, package ocfs2-tools', url: 'https://packages.debian.org/src:ocfs2-tools' },
  ocfs2Ubuntu: { title: 'Ubuntu, package ocfs2-tools', url: 'https://packages.ubuntu.com/noble/ocfs2-tools' },
  ocfs2Oracle: {
    title: "Oracle Linux, administrator's guide, OCFS2",
    url: 'https://docs.oracle.com/en/operating-systems/oracle-linux/6/admin/ol_ocfs2.html',
  },
  glusterDebian: { title: 'Debian, package glusterfs', url: 'https://packages.debian.org/src:glusterfs' },
  glusterUbuntu: {
    title: 'Ubuntu, package glusterfs-server',
    url: 'https://packages.ubuntu.com/noble/glusterfs-server',
  },
  glusterRedHat: {
    title: 'Gluster, packages for RHEL and derivatives',
    url: 'https://github.com/gluster/glusterfs/issues/4646',
  },
} as const satisfies Readonly<Record<string, Source>>;

const inKernel: SupportStatus = { have: 'included', where: 'with the kernel', source: SOURCES.inTree };
const fromLinbit: SupportStatus = { have: 'elsewhere', where: 'as packages from LINBIT', source: SOURCES.linbit };
const redHatDrbd: SupportStatus = {
  have: 'elsewhere',
  where: 'as packages from LINBIT or ELRepo',
  source: SOURCES.linbit,
};
const resilient: SupportStatus = {
  have: 'included',
  where: 'with the Resilient Storage add-on',
  source: SOURCES.gfs2RedHat,
};
const noOcfs2: SupportStatus = {
  have: 'absent',
  where: 'included in the Oracle Linux kernel, but not in the Red Hat kernel',
  source: SOURCES.ocfs2Oracle,
};
const gluster = (version: string, source: Source): SupportStatus => ({
  have: 'included',
  where: `as version ${version}`,
  source,
});
const storageSig: SupportStatus = {
  have: 'elsewhere',
  where: 'as packages from the CentOS Storage SIG',
  source: SOURCES.glusterRedHat,
};

/** The availability of each stack on each system, as looked up in November 2026. A missing pair is unknown, and no rule reports it. */
export const STACKS: Readonly<Record<Stack, Statuses>> = {
  'drbd-8.4': {
    'debian-12': inKernel,
    'debian-13': inKernel,
    'ubuntu-22.04': inKernel,
    'ubuntu-24.04': inKernel,
    'ubuntu-26.04': inKernel,
    'el-9': { have: 'elsewhere', where: 'as packages from ELRepo', source: SOURCES.elrepo },
  },
  'drbd-9': {
    'debian-12': { ...fromLinbit, source: SOURCES.linbitDebian },
    'debian-13': { ...fromLinbit, source: SOURCES.linbitDebian },
    'ubuntu-22.04': fromLinbit,
    'ubuntu-24.04': fromLinbit,
    'ubuntu-26.04': fromLinbit,
    'el-8': redHatDrbd,
    'el-9': fromLinbit,
    'el-10': fromLinbit,
  },
  dlm: {
    'el-8': { ...resilient, source: SOURCES.dlmRedHat },
    'el-9': { ...resilient, source: SOURCES.dlmRedHat },
    'el-10': {
      have: 'absent',
      where: 'discontinued; RHEL 9 was the last release with the Resilient Storage add-on',
      source: SOURCES.dlmGone,
    },
  },
  gfs2: {
    'debian-12': { have: 'included', where: 'as gfs2-utils', source: SOURCES.gfs2Debian },
    'debian-13': { have: 'included', where: 'as gfs2-utils', source: SOURCES.gfs2Debian },
    'ubuntu-22.04': { have: 'included', where: 'as gfs2-utils', source: SOURCES.gfs2Ubuntu },
    'ubuntu-24.04': { have: 'included', where: 'as gfs2-utils', source: SOURCES.gfs2Ubuntu },
    'ubuntu-26.04': { have: 'included', where: 'as gfs2-utils', source: SOURCES.gfs2Ubuntu },
    'el-8': resilient,
    'el-9': resilient,
    'el-10': {
      have: 'absent',
      where:
        'discontinued, along with the lock manager that it requires; RHEL 9 was the last release with the Resilient Storage add-on',
      source: SOURCES.gfs2Gone,
    },
    'sles-15': { have: 'included', where: 'with the High Availability extension', source: SOURCES.suse },
    'sles-16': { have: 'included', where: 'with the High Availability extension', source: SOURCES.suse16 },
  },
  ocfs2: {
    'debian-12': { have: 'included', where: 'as ocfs2-tools', source: SOURCES.ocfs2Debian },
    'debian-13': { have: 'included', where: 'as ocfs2-tools', source: SOURCES.ocfs2Debian },
    'ubuntu-22.04': { have: 'included', where: 'as ocfs2-tools', source: SOURCES.ocfs2Ubuntu },
    'ubuntu-24.04': { have: 'included', where: 'as ocfs2-tools', source: SOURCES.ocfs2Ubuntu },
    'ubuntu-26.04': { have: 'included', where: 'as ocfs2-tools', source: SOURCES.ocfs2Ubuntu },
    'el-8': noOcfs2,
    'el-9': noOcfs2,
    'el-10': noOcfs2,
    'sles-15': { have: 'included', where: 'with the High Availability extension', source: SOURCES.suse },
    'sles-16': { have: 'absent', where: 'no longer supported; SLES 16 has GFS2 instead', source: SOURCES.suse16 },
  },
  glusterfs: {
    'debian-12': gluster('10.3', SOURCES.glusterDebian),
    'debian-13': gluster('11.1', SOURCES.glusterDebian),
    'ubuntu-22.04': gluster('10.1', SOURCES.glusterUbuntu),
    'ubuntu-24.04': gluster('11.1', SOURCES.glusterUbuntu),
    'ubuntu-26.04': gluster('11.2', SOURCES.glusterUbuntu),
    'el-8': storageSig,
    'el-9': storageSig,
    'el-10': {
      have: 'absent',
      where: 'neither included in the distribution nor built by the CentOS Storage SIG',
      source: SOURCES.glusterRedHat,
    },
  },
};

/** The availability of a stack on a target system. Undefined if it is unknown. */
export function supportStatusOf(stack: Stack, targetOs: TargetOs): SupportStatus | undefined {
  return STACKS[stack][targetOs];
}
