import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { settingOf } from '#formats/config/source.ts';
import { isBelow, type FloatingAddress, type Mount } from '#kinds/common/index.ts';
import { NfsServer } from '../../index.ts';
import { kindOf, parameterOf } from '#formats/pacemaker/agents.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { NasImport } from './importNas.ts';

/** Imports the NFS server and the exportfs resources that fail over with some mounts. */
export function importNfsServer(
  { draft, hosts, nas }: ImportContext & { readonly nas: NasImport },
  primitives: readonly Primitive[],
  mounts: readonly Mount[],
  address: FloatingAddress | undefined,
): void {
  const daemon = primitives.find((one) => kindOf(one) === 'nfs-server');
  const exports = primitives.filter((one) => kindOf(one) === 'export');
  const directories = exports.flatMap((one) => parameterOf(one, 'directory') ?? []);
  const mount = mounts.find(({ path }) => directories.some((directory) => isBelow(directory, path))) ?? mounts[0];
  const at = (daemon ?? exports[0])?.at;
  if (!mount || !at) return;
  const known = address && hosts.nameOf(address.ip);
  // The NFS server scope is often the hostname, but may be any text.
  const hostName = known ?? (daemon && parameterOf(daemon, 'nfs_server_scope'));
  const implementation = daemon?.agent.type.includes('ganesha') ? 'ganesha' : 'kernel';
  const fields = { mountId: mount.id, hostName: hostName ?? '', implementation, addressId: address?.id } as const;
  const server = draft.add(NfsServer, { name: 'NFS', at }, fields, known === undefined ? ['hostName'] : []);
  const state = daemon && settingOf(daemon.parameters, 'nfs_shared_infodir');
  const stateMount = state && mounts.findLast(({ path }) => isBelow(state.value, path));
  if (state && stateMount && !isBelow(state.value, mount.path)) {
    draft.markUnknown(server, 'stateDir');
    draft.report(
      state.at,
      `In a design, the state directory is on the exported mount. That on ${stateMount.path} was not imported.`,
    );
  } else draft.take(server, 'stateDir', state);
  if (implementation === 'kernel' && daemon?.agent.standard !== 'ocf') draft.pin(server, 'stateDir');
  nas.addServer(server, { mount, address, at });
  for (const primitive of exports) {
    const [path, name, fsid] = ['directory', 'clientspec', 'fsid'].map((one) => parameterOf(primitive, one));
    if (path === undefined || !isBelow(path, mount.path)) {
      draft.report(primitive.at, `${primitive.id} exports no directory of ${mount.path} and was not imported.`);
      continue;
    }
    const options = [
      ...(parameterOf(primitive, 'options') ?? '').split(','),
      ...(fsid === undefined ? [] : [`fsid=${fsid}`]),
    ].filter(Boolean);
    nas.addExport(server, {
      path,
      at: primitive.at,
      clients: (name ?? '*').split(/\s+/).map((one) => ({ name: one, options })),
    });
  }
}
