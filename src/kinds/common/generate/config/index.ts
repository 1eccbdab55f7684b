import type { ConfigFragment, ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { quoteFstab } from '#formats/fstab/quoteFstab.ts';
import { mountUnitName, quoteSystemd } from '#formats/systemd.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { areBindsInFstab, dataBinds } from '../../model/services/dataBinds.ts';
import { candidateServersOf, dataMountOf, mountsOfService } from '../../model/storage/dataMount.ts';
import { Address, Mount, Server, type Service } from '../../model/elements/index.ts';
import { serviceTexts } from '../../model/services/serviceTexts.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { retryAtBoot, type BootUnit } from './bootRetries.ts';
import { FSTAB_ORDER, fstabLines, isMountedAtBoot, isMountedUnaided, isRemoteMount } from './fstabLines.ts';
import { HOSTS_ORDER, hostsLines, LOOPBACK_LINES } from './hostsLines.ts';
import { lockWaitFiles } from './lockWaitFiles.ts';
import { lvmFilter, lvmGlobals, rawDisks, rejectDevice } from './lvmLocalConf.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** The files of every server: hostnames, addresses, boot-time mounts, and drop-ins that make services wait for those mounts. */
export function configs(context: ViewContext): readonly ConfigFragment[] {
  const { index, paths } = context;
  for (const service of configuredServices(index)) requireTexts(service, index);
  const servers = index.all(Server);
  const known = hostsLines(index);
  return [
    ...servers.flatMap(({ id: hostId }): ConfigFragment[] => [
      { hostId, path: 'etc/hosts', order: HOSTS_ORDER.loopback, lines: LOOPBACK_LINES },
      { hostId, path: 'etc/hosts', order: HOSTS_ORDER.servers, lines: known },
      ...whenFilled({ hostId, path: 'addresses', lines: addressLines(hostId, index) }),
      ...whenFilled({ hostId, path: 'etc/fstab', order: FSTAB_ORDER.mounts, lines: fstabLines(hostId, index, paths) }),
      ...whenFilled({ hostId, path: 'etc/fstab', order: FSTAB_ORDER.binds, lines: bindLines(hostId, paths) }),
      ...retryAtBoot(hostId, 'mounts', unitsOnRemoteStorage(hostId, context)),
    ]),
    ...lvmGlobals(paths),
    ...rawDisks(index).flatMap(({ id, serverId, device }) =>
      lvmFilter(serverId, { patterns: [rejectDevice(device)], elementIds: [id] }),
    ),
    ...serviceDropIns(index),
    ...lockWaitFiles(paths),
  ];
}

/** The boot-time mounts of a server whose storage can be late, and the services on them that no cluster manager starts. */
function unitsOnRemoteStorage(serverId: ElementId, context: ViewContext): readonly BootUnit[] {
  const { index, paths } = context;
  const mounts = index
    .by(Mount, 'serverId', serverId)
    .filter((mount) => isMountedUnaided(mount, paths) && isRemoteMount(mount, paths));
  if (mounts.length === 0) return [];
  const services = configuredServices(index).filter(
    (service) =>
      candidateServersOf(service).includes(serverId) &&
      !context.managed.some(({ elementIds }) => elementIds.includes(service.id)) &&
      mountsOfService(service, serverId, index).some((mount) => mounts.includes(mount)),
  );
  return [
    ...mounts.map(({ id, path }) => ({ unit: mountUnitName(path), elementIds: [id] })),
    ...services.flatMap((service) => {
      const { daemon } = workloadOf(service, index.design.targetOs);
      return daemon === undefined ? [] : { unit: `${daemon}.service`, elementIds: [service.id] };
    }),
  ];
}

/** Validates the service's values, which are written unquoted to unit names, paths, the dscreate answer file and the runbook. */
function requireTexts(service: Service, index: DesignIndex): void {
  for (const { field, text, isGood } of serviceTexts(service, index.design.targetOs))
    requireGrammar(text, isGood, { elementId: service.id, field });
}

function addressLines(serverId: string, index: ViewContext['index']): ConfigFragment['lines'] {
  return index
    .by(Address, 'serverId', serverId)
    .filter((address) => isIpAddress(address.ip))
    .map((address) => ({ text: address.ip, elementIds: [address.id] }));
}

function whenFilled(fragment: ConfigFragment): ConfigFragment[] {
  return fragment.lines.length > 0 ? [fragment] : [];
}

/**
 * Drop-ins that keep a service from writing to an unmounted mount point (systemd.unit(5), RequiresMountsFor). The
 * cluster manager orders the services whose mount fails over.
 */
function serviceDropIns(index: DesignIndex): readonly ConfigFragment[] {
  const files = new Map<string, ConfigFragment>();
  for (const service of configuredServices(index)) {
    const unit = workloadOf(service, index.design.targetOs).daemon;
    if (unit === undefined) continue;
    const path = `etc/systemd/system/${unit}.service.d/quorate-storage.conf`;
    for (const hostId of candidateServersOf(service)) {
      const lines = requirements(service, hostId, index);
      if (lines.length === 0) continue;
      const key = `${hostId} ${path}`;
      const before = files.get(key)?.lines ?? [{ text: '[Unit]', elementIds: [service.id] }];
      files.set(key, { hostId, path, exclusive: true, lines: [...before, ...lines] });
    }
  }
  return [...files.values()];
}

function requirements(service: Service, serverId: ElementId, index: DesignIndex): readonly ConfigLine[] {
  return mountsOfService(service, serverId, index)
    .filter((mount) => isMountedAtBoot(mount, index) && mount.path.startsWith('/'))
    .map((mount) => ({ text: `RequiresMountsFor=${quoteSystemd(mount.path)}`, elementIds: [service.id, mount.id] }));
}

/**
 * The fstab(5) bind mounts for service directories whose data is on a boot-time mount. They are `noauto`, because the source does not exist until
 * the data is copied. The service's unit or the switchover script mounts them.
 */
function bindLines(serverId: ElementId, paths: PathContext): readonly ConfigLine[] {
  const { index } = paths;
  return configuredServices(index).flatMap((service) => {
    const mount = candidateServersOf(service).includes(serverId) ? dataMountOf(service, serverId, index) : undefined;
    if (!mount || !areBindsInFstab(service, mount, index)) return [];
    const inherited = [...(paths.systemPath(mount.sourceId, serverId)?.options ?? []), ...mount.options];
    const network = inherited.filter((option) => option === '_netdev');
    return dataBinds(service, mount, paths).map(({ device, directory, fstype, options }) => {
      const fields = [device, directory, fstype, [...new Set([...options, ...network, 'noauto'])].join(',')];
      return { text: `${fields.map(quoteFstab).join(' ')} 0 0`, elementIds: [service.id, mount.id] };
    });
  });
}
