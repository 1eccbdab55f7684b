import type { PathContext } from '#core/storage/offer.ts';
import type { Mount, Service } from '../elements/index.ts';
import { packagedDirectories } from './serviceData.ts';
import { presetOf, SERVICE_PRESETS } from '../presets/servicePresets.ts';

/** How the data of a service gets SELinux labels that the service may use. */
export type DataLabels =
  /** The filesystem stores a label for each file. */
  | { readonly by: 'files' }
  /** Each directory is mounted with a context. */
  | { readonly by: 'context' }
  /** A boolean grants access to the default label of the storage. */
  | { readonly by: 'boolean'; readonly name: string }
  /** The administrator must set the labels: the mount has its own context, or a directory's type is unknown. */
  | { readonly by: 'administrator' }
  /** No labeling works: Postfix needs different labels for its queue and its sockets, which share one directory. */
  | { readonly by: 'nothing' };

/** The filesystems that store no labels, and their names in SELinux booleans. */
const UNLABELED: ReadonlyMap<string, 'nfs' | 'fusefs'> = new Map([
  ['nfs', 'nfs'],
  ['nfs4', 'nfs'],
  ['glusterfs', 'fusefs'],
]);

const TYPES = Object.values(SERVICE_PRESETS).flatMap(({ selinux }) =>
  typeof selinux === 'object' ? Object.entries(selinux) : [],
);

function typeOf(directory: string): string | undefined {
  return TYPES.find(([prefix]) => directory.startsWith(prefix))?.[1];
}

/** What determines the labels on a mount: its files, its `context` option, or the type of its filesystem. */
export function mountLabels(mount: Mount, paths: PathContext): 'files' | 'administrator' | 'nfs' | 'fusefs' {
  if (mount.options.some((option) => /(^|,)context=/.test(option))) return 'administrator';
  return UNLABELED.get(paths.systemPath(mount.sourceId, mount.serverId)?.fstype ?? '') ?? 'files';
}

export function dataLabels(service: Service, mount: Mount, paths: PathContext): DataLabels {
  const by = mountLabels(mount, paths);
  if (by === 'files' || by === 'administrator') return { by };
  const { selinux } = presetOf(service);
  if (selinux === 'httpd') return { by: 'boolean', name: `httpd_use_${by}` };
  if (selinux === 'several') return { by: 'nothing' };
  return { by: packagedDirectories(service, paths.index.design.targetOs).every(typeOf) ? 'context' : 'administrator' };
}

/** The `context=` mount option that labels all files like the given data directory of a service preset. */
export function labelContext(directory: string): string {
  const type = typeOf(directory);
  if (type === undefined) throw new Error(`${directory} has no SELinux type.`);
  return `context=system_u:object_r:${type}:s0`;
}
