import type { PackageNeed, PackageSource, RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import { candidateServersOf } from '../../model/dataMount.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Filesystem, Mount, Server, Service } from '../../model/elements/index.ts';
import { mountsOf } from '../../model/mountsOf.ts';
import { TARGET_SYSTEMS, type SystemFamily } from '../../model/targetSystems.ts';
import { groupedStorage, volumeGroupUse } from '../../model/volumeGroups.ts';

/** The packages with mkfs and fsck. GFS2 and OCFS2 are available on few systems, under the same names. */
const MAKERS: Readonly<Record<Filesystem['fsType'], string>> = {
  ext4: 'e2fsprogs',
  xfs: 'xfsprogs',
  gfs2: 'gfs2-utils',
  ocfs2: 'ocfs2-tools',
};

/** The packages that provide the units of `serviceUnit`. */
const SERVICES: Readonly<Record<Service['role'], Readonly<Record<SystemFamily, string>>>> = {
  ldap: { debian: '389-ds-base', 'red-hat': '389-ds-base', suse: '389-ds' },
  imap: { debian: 'cyrus-imapd', 'red-hat': 'cyrus-imapd', suse: 'cyrus-imapd' },
  smtp: { debian: 'postfix', 'red-hat': 'postfix', suse: 'postfix' },
  web: { debian: 'apache2', 'red-hat': 'httpd', suse: 'apache2' },
  database: { debian: 'mariadb-server', 'red-hat': 'mariadb-server', suse: 'mariadb' },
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
    ...index.all(Service).map((service) => ({
      hostIds: candidateServersOf(service),
      packages: [SERVICES[service.role][family]],
      ...(service.role === 'ldap' && ldapModule !== undefined && { source: moduleSource(ldapModule) }),
      elementIds: [service.id],
    })),
    ...groupedStorage(index).map((storage) => ({
      hostIds: [...new Set(mountsOf(index, storage.id).flatMap(candidateServersOf))],
      packages: volumeGroupUse(storage.id, index) === 'shared' ? ['lvm2', 'lvm2-lockd'] : ['lvm2'],
      elementIds: [storage.id],
    })),
  ];
}

function moduleSource(name: string): PackageSource {
  return { hint: `Enable the AppStream repository, which has the module ${name}`, comes: `dnf -q module list ${name}` };
}

/** Enables the DNF module of 389 Directory Server. It has no default stream, so its packages are hidden until then. */
export function moduleSteps(index: DesignIndex): readonly RunbookStep[] {
  const { ldapModule } = TARGET_SYSTEMS[index.design.targetOs];
  const services = index.all(Service).filter((service) => service.role === 'ldap');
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
