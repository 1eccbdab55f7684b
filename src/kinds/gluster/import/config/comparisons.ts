import { isA } from '../../../../core/model/element.ts';
import { printSize } from '../../../../core/model/size.ts';
import type { Format } from '../../../../import/config/formats.ts';
import { Disk, floatingAddressesOf, groupOf, Mount } from '../../../common/index.ts';
import { Brick, GlusterVolume } from '../../index.ts';
import { Export, Filer, NfsServer } from '../../../nas/index.ts';
import { Lun, noPathRetry, SanArray, serverSettings, wwidOf } from '../../../san/index.ts';
import {
  defineComparison,
  MANAGERS,
  namesOf,
  optionTexts,
  sorted,
  UNKNOWN,
  type Comparison,
  type Side,
} from '../../../../compare/comparison.ts';
import { ipText } from '../../../common/import/config/hostComparisons.ts';

const GLUSTER: readonly Format[] = ['gluster-text', 'gluster-xml', 'gluster-commands'];
const MULTIPATH: readonly Format[] = ['multipath-conf', 'multipath-list'];

/** A setting that a design leaves to the bundle is not compared with what the files set. */
const stated = (value: unknown): unknown => value ?? UNKNOWN;

function bricksOf({ id }: GlusterVolume, { index }: Side): readonly Brick[] {
  return index.by(Brick, 'volumeId', id);
}

const san: readonly Comparison[] = [
  defineComparison({
    type: Lun,
    keys: (lun) => [lun.alias, wwidOf(lun)],
    isExpected: ({ id }, { paths }, files) => files.describes(MULTIPATH, paths.reaches(id)),
    facts: [
      { in: MULTIPATH, fields: { alias: true, wwid: wwidOf } },
      { in: ['multipath-list'], fields: { size: ({ size }) => (size === undefined ? UNKNOWN : printSize(size)) } },
      { in: [...MANAGERS, 'lsblk'], fields: { volumeGroup: true } },
    ],
  }),
  defineComparison({
    type: SanArray,
    keys: ({ id }, side) =>
      namesOf(
        side.index.by(Lun, 'arrayId', id).map((lun) => lun.id),
        side,
      ).map((name) => `with ${name}`),
    facts: [
      {
        in: ['multipath-conf'],
        fields: {
          pollingInterval: (array) => serverSettings([array]).pollingInterval,
          fastIoFail: (array) => serverSettings([array]).fastIoFail,
          devLoss: (array) => (array.imported ? stated(array.devLoss) : serverSettings([array]).devLoss),
          pathChecker: (array) => serverSettings([array]).pathChecker,
          findMultipaths: (array) =>
            array.imported ? stated(array.findMultipaths) : serverSettings([array]).findMultipaths,
          whenNoPath: (array) => noPathRetry(array, serverSettings([array]).pollingInterval),
          pathGrouping: ({ pathGrouping }) => stated(pathGrouping),
          prio: ({ prio }) => stated(prio),
          failback: ({ failback }) => stated(failback),
        },
      },
    ],
  }),
];

const gluster: readonly Comparison[] = [
  defineComparison({
    type: GlusterVolume,
    keys: ({ volumeName }) => [volumeName],
    isExpected: (volume, side, files) =>
      files.describes(
        GLUSTER,
        bricksOf(volume, side).map(({ serverId }) => serverId),
      ),
    facts: [
      { in: ['fstab'], fields: { backupServers: ({ backupServers = 'all' }) => backupServers } },
      {
        in: GLUSTER,
        fields: {
          form: true,
          setSize: ({ form, setSize }) => (form === 'replicate' || form === 'disperse' ? setSize : undefined),
          redundancy: ({ form, redundancy }) => (form === 'disperse' ? redundancy : undefined),
          thinArbiterId: ({ form, thinArbiterId }, side) =>
            form === 'thin-arbiter' ? side.nameOf(thinArbiterId) : undefined,
          quorumType: ({ form, setSize, quorumType }) =>
            quorumType === 'default' && (form === 'arbiter' || (form === 'replicate' && setSize > 2))
              ? 'auto'
              : quorumType,
          quorumCount: ({ quorumType, quorumCount }) => (quorumType === 'fixed' ? quorumCount : undefined),
          serverQuorum: true,
          pingTimeout: true,
          transport: ({ transport = 'tcp' }) => transport,
          sharding: ({ sharding = 'off' }) => sharding,
          selfHeal: ({ selfHeal = 'on' }) => selfHeal,
          favoriteChild: ({ favoriteChild = 'none' }) => favoriteChild,
          allow: ({ allow }) => (allow ? sorted(allow) : UNKNOWN),
          reject: ({ reject = [] }) => sorted(reject),
          encryption: ({ encryption = 'off' }) => encryption,
          extraOptions: ({ extraOptions }) => optionTexts(extraOptions),
        },
      },
    ],
  }),
  defineComparison({
    type: Brick,
    keys: ({ serverId, path }, side) => [`${side.nameOf(serverId)}:${path}`],
    isExpected: ({ volumeId }, _, files) => files.includes(volumeId) && files.describes(GLUSTER, []),
    // Without the volume, the fstab entry of a brick is imported as a mount.
    implies: ({ serverId, path, backingId }, side) =>
      isA(Disk, side.index.get(backingId))
        ? [[Mount.type, `${path.slice(0, path.lastIndexOf('/'))} on ${side.nameOf(serverId)}`]]
        : [],
    facts: [
      {
        in: GLUSTER,
        fields: {
          volumeId: ({ volumeId }, side) => side.nameOf(volumeId),
          position: ({ volumeId, position }, { index }) =>
            index.by(Brick, 'volumeId', volumeId).filter((other) => other.position <= position).length,
          backingId: ({ backingId }, side) => side.nameOf(backingId),
        },
      },
    ],
  }),
];

function addressOf({ addressId, mountId }: NfsServer, { index }: Side): string {
  const group = groupOf(mountId, index);
  const addresses = group ? floatingAddressesOf(group, index) : [];
  return ipText((addresses.find(({ id }) => id === addressId) ?? addresses[0])?.ip ?? UNKNOWN);
}

const nas: readonly Comparison[] = [
  defineComparison({
    type: Filer,
    keys: (filer, side) => [side.known(filer, 'hostName').toLowerCase(), ipText(side.known(filer, 'ip'))],
    facts: [{ in: ['hosts'], fields: { ip: ({ ip }) => ipText(ip) } }],
  }),
  defineComparison({
    type: NfsServer,
    keys: (server, side) => [side.known(server, 'hostName').toLowerCase(), addressOf(server, side)],
    isExpected: ({ mountId }, { index }, files) =>
      files.describes(MANAGERS, [index.find(Mount, mountId)?.serverId ?? '']),
    facts: [{ in: MANAGERS, fields: { implementation: true, mountId: ({ mountId }, side) => side.nameOf(mountId) } }],
  }),
  defineComparison({
    type: Export,
    keys: ({ filerId, path }, side) => [`${side.nameOf(filerId)}:${path}`, path],
    isAssumed: (share, side) => side.known(share, 'commit') === UNKNOWN,
    isExpected: ({ filerId }, { index }, files) =>
      files.includes(filerId) &&
      index.find(NfsServer, filerId)?.implementation !== 'ganesha' &&
      files.describes(index.find(Filer, filerId) ? ['exports'] : MANAGERS, []),
    facts: [
      {
        in: ['exports', ...MANAGERS],
        fields: {
          clientIds: ({ clientIds }, side) => namesOf(clientIds, side),
          commit: true,
          rootSquash: true,
          fsid: true,
          security: ({ security = 'sys' }) => security,
          subtreeCheck: ({ subtreeCheck = 'no_subtree_check' }) => subtreeCheck,
        },
      },
      { in: ['fstab'], fields: { version: true, recovery: true } },
    ],
  }),
];

export const storageComparisons: readonly Comparison[] = [...san, ...gluster, ...nas];
