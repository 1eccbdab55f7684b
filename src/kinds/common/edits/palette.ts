import type { PaletteItem } from '#core/edits/verdict.ts';
import { PALETTE_ROLES, SERVICE_PRESETS, type Role } from '../model/presets/servicePresets.ts';

/** Maps the palette id of a service, such as `service-imap`, to its role. */
export const SERVICE_ITEMS = new Map<string, Role>(PALETTE_ROLES.map((role) => [`service-${role}`, role]));

/** The palette items for locations, servers, disks, mounts, services and networks. */
export const palette: readonly PaletteItem[] = [
  {
    id: 'site',
    label: 'Site or room',
    icon: 'site',
    section: 'Failure domains',
    hint: 'A failure domain. Everything located in it can fail together.',
  },
  {
    id: 'rack',
    label: 'Rack',
    icon: 'rack',
    section: 'Failure domains',
    hint: 'A failure domain within a room. Servers in a rack share its power and switch.',
  },
  {
    id: 'power-feed',
    label: 'Power feed',
    icon: 'power-feed',
    section: 'Failure domains',
    hint: 'Drop it onto each server and device that it powers. With two feeds, either one is sufficient.',
  },
  {
    id: 'switch',
    label: 'Network switch',
    icon: 'switch',
    section: 'Failure domains',
    hint: 'Drop it onto the networks and servers that it connects. They fail if the switch fails.',
  },
  {
    id: 'hypervisor',
    label: 'Hypervisor',
    icon: 'hypervisor',
    section: 'Failure domains',
    hint: 'Drop it onto the servers that run on it as virtual machines.',
  },
  {
    id: 'enclosure',
    label: 'Enclosure or shelf',
    icon: 'enclosure',
    section: 'Failure domains',
    hint: 'Drop it onto the servers or disks that it contains.',
  },
  {
    id: 'server',
    label: 'Server',
    icon: 'server',
    section: 'Servers and disks',
    hint: 'A host with an OS disk. Drop it onto the diagram, a site, a cluster or a GlusterFS pool.',
  },
  {
    id: 'disk-os',
    label: 'OS disk',
    icon: 'disk-os',
    section: 'Servers and disks',
    hint: 'Contains the operating system of a server. It is not replicated.',
  },
  {
    id: 'disk-data',
    label: 'Data disk',
    icon: 'disk',
    section: 'Servers and disks',
    hint: 'Drop it onto a server. To replicate it, drag it to a data disk on another server.',
  },
  {
    id: 'mount',
    label: 'Mount',
    icon: 'mount',
    section: 'Servers and disks',
    hint: 'A path where storage is mounted. Drop it onto the storage to mount, or onto a server.',
    words: 'filesystem file system',
  },
  ...[...SERVICE_ITEMS].map(([id, role]): PaletteItem => ({
    id,
    label: SERVICE_PRESETS[role].name,
    icon: SERVICE_PRESETS[role].icon,
    section: 'Services',
    hint: SERVICE_PRESETS[role].hint,
  })),
  {
    id: 'network',
    label: 'Network',
    icon: 'network',
    section: 'Network and power',
    hint: 'An IP subnet. Link servers to it to assign them addresses.',
  },
];
