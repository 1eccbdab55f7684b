import { engine } from '../../src/engine/engine.ts';
import { Service } from '../../src/kinds/common/index.ts';
import { GIB } from '../../src/templates/builder.ts';
import { sanGuests } from '../../src/templates/production/sanGuests.ts';
import { change, extend, type MakeDesign } from '../rules/designs.ts';
import type { Variant } from './variant.ts';

const KOLAB = 'drbd-kolab-volume-0';
const DATA = 'drbd-data-volume-0';

/** /srv/projects is not below the template's mount, so only the volume group ties them together. */
export const twoVolumesOnDrbd = change(
  extend('drbd-single-primary', (build) => {
    build.mount('/srv/projects', build.filesystem('projects', 'ext4'), ['server-alice', 'server-bob']);
  }),
  {
    [KOLAB]: { volumeGroup: 'vg_shares' },
    'filesystem-projects': { backingId: KOLAB, logicalVolume: 'projects', size: 100 * GIB },
  },
);

export const guestsOnSan: MakeDesign = () => engine.startFrom(sanGuests);

/** Without live migration, the volume group is exclusive, and all guests move with it. */
export const guestsMovingTogether = change(
  guestsOnSan,
  Object.fromEntries(
    ['web', 'mail', 'erp'].map((name) => [
      `guest-${name}`,
      { liveMigration: false, serverId: 'server-kvm1', standbyIds: ['server-kvm2', 'server-kvm3'] },
    ]),
  ),
);

export const guestWithAddress = extend(guestsOnSan, (build) => {
  build.floatingAddress('192.0.2.50', 'network-client', 'cluster-guests', 'guest-web');
});

/** The guest web starts after the guest mail, which prefers the same server. */
export function guestAfterGuest(liveMigration: boolean): MakeDesign {
  return change(guestsOnSan, {
    'guest-web': { startAfterIds: ['guest-mail'] },
    'guest-mail': { liveMigration, serverId: 'server-kvm1', standbyIds: ['server-kvm2', 'server-kvm3'] },
  });
}

function withGuests(volumeGroup: string | undefined, hosts: readonly (readonly [string, string])[]): MakeDesign {
  const bare: MakeDesign = () => {
    const design = change('drbd-dual-primary', { [DATA]: { volumeGroup } })();
    const unwanted = Object.values(design.elements).filter(({ type }) =>
      /^(filesystem|mount|service|floating-address)$/.test(type),
    );
    return engine.remove(
      design,
      unwanted.map(({ id }) => id),
    );
  };
  return extend(bare, (build) => {
    hosts.forEach(([home, standby], at) => {
      build.add(Service, `guest-${at}`, `vm${at}`, {
        serverId: `server-${home}`,
        standbyIds: [`server-${standby}`],
        role: 'guest',
        dataPath: '',
        rawVolumes: [{ storageId: DATA, ...(volumeGroup && { logicalVolume: `vm${at}` }) }],
        liveMigration: true,
      });
    });
  });
}

export const guestsOnDrbd = withGuests('vg_guests', [
  ['alice', 'bob'],
  ['bob', 'alice'],
]);
export const guestOnRawDrbd = withGuests(undefined, [['alice', 'bob']]);

export const volumeVariants: readonly Variant[] = [
  { id: 'two-logical-volumes', title: 'Two logical volumes on one DRBD device', design: twoVolumesOnDrbd },
  { id: 'guests-on-drbd', title: 'Guests on logical volumes of a dual-primary device', design: guestsOnDrbd },
  { id: 'guest-on-raw-drbd', title: 'A guest directly on a dual-primary device', design: guestOnRawDrbd },
  { id: 'guests-together', title: 'Guests in an exclusive volume group on a LUN', design: guestsMovingTogether },
];
