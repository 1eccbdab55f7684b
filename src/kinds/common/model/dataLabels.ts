import type { PathContext } from '../../../core/storage/offer.ts';
import type { Mount, Service } from './elements/index.ts';
import { packagedDirectories } from './serviceData.ts';
import { presetOf, SERVICE_PRESETS } from './servicePresets.ts';

/** How the data of a service gets SELinux labels that the service may use. */
export type DataLabels =
  /** The filesystem stores a label for each file. */
  | { readonly by: 'files' }
  /** Each directory is mounted with a context. */
  | { readonly by: 'context' }
  /** A boolean grants access to the default label of the storage. */
  | { readonly by: 'boolean'; readonly name: string }
  /** The mount has a context in the design, or the type of a directory is unknown. */
  | { readonly by: 'administrator' }
  /** Postfix needs different labels for its queue and its sockets, which are in one directory. */
  | { readonly by: 'nothing' };

/** The filesystems that store no labels, and the boolean that lets httpd use each (selinux-policy, apache.te). */
const UNLABELED: ReadonlyMap<string, string> = new Map([
  ['nfs', 'httpd_use_nfs'],
  ['nfs4', 'httpd_use_nfs'],
  ['glusterfs', 'httpd_use_fusefs'],
]);

const TYPES = Object.values(SERVICE_PRESETS).flatMap(({ selinux }) =>
  typeof selinux === 'object' ? Object.entries(selinux) : [],
);

function typeOf(directory: string): string | undefined {
  return TYPES.find(([prefix]) => directory.startsWith(prefix))?.[1];
}

export function dataLabels(service: Service, mount: Mount, paths: PathContext): DataLabels {
  if (mount.options.some((option) => /(^|,)context=/.test(option))) return { by: 'administrator' };
  const name = UNLABELED.get(paths.systemPath(mount.sourceId, mount.serverId)?.fstype ?? '');
  if (name === undefined) return { by: 'files' };
  const { selinux } = presetOf(service);
  if (selinux === 'httpd') return { by: 'boolean', name };
  if (selinux === 'several') return { by: 'nothing' };
  return { by: packagedDirectories(service, paths.index.design.targetOs).every(typeOf) ? 'context' : 'administrator' };
}

/** The mount option that gives all files the label of a data directory of a preset. */
export function labelContext(directory: string): string {
  const type = typeOf(directory);
  if (type === undefined) throw new Error(`${directory} has no SELinux type.`);
  return `context=system_u:object_r:${type}:s0`;
}
