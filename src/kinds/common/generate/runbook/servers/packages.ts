import type { PackageNeed, PackageSource, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { isClusterFilesystem } from '../../../model/elements/filesystem.ts';
import { Filesystem, Mount, Server } from '../../../model/elements/index.ts';
import { storageUsersOf } from '../../../model/storage/rawVolumes.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { storageWithVolumeGroups, volumeGroupUse } from '../../../model/storage/volumeGroups.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** The packages with mkfs and fsck. GFS2 and OCFS2 are available on few systems, under the same names. */
const MAKERS: Readonly<Record<Filesystem['fsType'], string>> = {
  ext4: 'e2fsprogs',
  xfs: 'xfsprogs',
  gfs2: 'gfs2-utils',
  ocfs2: 'ocfs2-tools',
};

/** The packages for time synchronization, filesystems and services. */
export function packages(index: DesignIndex): readonly PackageNeed[] {
  const { family, hasKmpPackages, ldapModule } = TARGET_SYSTEMS[index.design.targetOs];
  return [
    { hostIds: index.all(Server).map(({ id }) => id), packages: ['chrony'], elementIds: [] },
    ...index.all(Filesystem).map((filesystem) => ({
      hostIds: [...new Set(index.by(Mount, 'sourceId', filesystem.id).flatMap(candidateServersOf))],
      packages: [
        MAKERS[filesystem.fsType],
        ...(hasKmpPackages && isClusterFilesystem(filesystem) ? [`${filesystem.fsType}-kmp-default`] : []),
      ],
      elementIds: [filesystem.id],
    })),
    ...configuredServices(index).map((service) => ({
      hostIds: candidateServersOf(service),
      packages: workloadOf(service, index.design.targetOs).packages,
      ...(service.role === 'ldap' && ldapModule !== undefined && { source: moduleSource(ldapModule) }),
      ...(service.role === 'imap' && family === 'suse' && { source: NO_CYRUS }),
      elementIds: [service.id],
    })),
    ...storageWithVolumeGroups(index).map((storage) => ({
      hostIds: [...new Set(storageUsersOf(index, storage.id).flatMap(candidateServersOf))],
      packages: volumeGroupUse(storage.id, index) === 'shared' ? ['lvm2', 'lvm2-lockd'] : ['lvm2'],
      elementIds: [storage.id],
    })),
  ];
}

/** SUSE removed cyrus-imapd in SLES 12 (its release notes). */
const NO_CYRUS: PackageSource = {
  hint: 'SLES does not ship Cyrus IMAP. Choose Dovecot as the software in the design, or add a repository that has cyrus-imapd',
};

function moduleSource(name: string): PackageSource {
  return { hint: `Enable the AppStream repository, which has the module ${name}`, comes: `dnf -q module list ${name}` };
}

/** Enables the DNF module of 389 Directory Server. It has no default stream, so its packages are hidden until it is enabled. */
export function moduleSteps(index: DesignIndex): readonly RunbookStep[] {
  const { ldapModule } = TARGET_SYSTEMS[index.design.targetOs];
  const services = configuredServices(index).filter((service) => service.role === 'ldap');
  if (ldapModule === undefined || services.length === 0) return [];
  return [
    {
      phase: 'packages',
      stage: 'dnf-modules',
      title: `Enable the module ${ldapModule}`,
      hostIds: [...new Set(services.flatMap(candidateServersOf))],
      done: 'rpm -q 389-ds-base || dnf -q list --available 389-ds-base',
      run: `dnf module enable -y ${ldapModule}`,
      elementIds: services.map((service) => service.id),
    },
  ];
}
