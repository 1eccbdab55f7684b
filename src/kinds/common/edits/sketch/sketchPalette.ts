import type { PaletteItem } from '#core/edits/verdict.ts';
import type { BoxIcon } from '../../model/elements/index.ts';

/** The name and the hint of a new box, for each icon. */
export const NEW_BOXES: Readonly<Record<BoxIcon, readonly [name: string, hint: string]>> = {
  none: [
    'Box',
    'A labeled box for any text or device. Drag its handle to draw an arrow. Double-clicking the background adds one too.',
  ],
  users: ['Users', 'People or clients. Link them to what they use to see the availability that they get.'],
  internet: ['Internet', 'The internet or a WAN, as a box that is not configured.'],
  firewall: ['Firewall', 'A firewall, VPN gateway or hardware load balancer, as a box that is not configured.'],
  router: ['Router', 'A router or gateway, as a box that is not configured.'],
  cloud: ['Cloud', 'A cloud service, such as DNS or a CDN. Services can depend on it.'],
  backup: ['Backup', 'A backup server or tape library. Arrows to it are only drawn.'],
  database: ['Managed database', 'A database that someone else runs. Services can depend on it.'],
  storage: [
    'External storage',
    'An object store such as S3, or other storage that is not mounted. Services can depend on it.',
  ],
};

/** Maps the palette id of a box, such as `box-users`, to its icon. */
export const BOX_ITEMS = new Map((Object.keys(NEW_BOXES) as BoxIcon[]).map((icon) => [`box-${icon}`, icon]));

const section = 'Boxes and frames';

export const sketchPalette: readonly PaletteItem[] = [
  {
    id: 'tier',
    label: 'Tier',
    icon: 'tier',
    section: 'Services',
    hint: 'Interchangeable services, such as load-balanced web servers or replicas with a quorum. Drop it onto one, or drop services into it.',
  },
  ...[...BOX_ITEMS].map(([id, icon]): PaletteItem => {
    const [label, hint] = NEW_BOXES[icon];
    return { id, label, icon: id, section, hint };
  }),
  {
    id: 'frame',
    label: 'Frame',
    icon: 'frame',
    section,
    hint: 'Names a group, such as a DMZ or a zone. It is only drawn. Drop it onto what it should surround, or drag elements into it.',
  },
];
