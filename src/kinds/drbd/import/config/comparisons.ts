import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { Replica, Resource, splitBrainPolicies, Volume } from '../../index.ts';
import {
  defineComparison,
  MANAGERS,
  optionTexts,
  sorted,
  UNKNOWN,
  type Comparison,
  type Coverage,
  type Side,
} from '#compare/comparison.ts';
import { addressesIn } from '#kinds/common/import/config/hostComparisons.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { remoteNetworkOf } from '#kinds/drbd/model/remoteCopies.ts';
import { normalValue } from '#formats/drbd/optionValues.ts';
import { bundlePlaces } from './bundlePlaces.ts';
import { valueAt } from './reviewResources.ts';

function serversOf(resourceId: ElementId, { index }: Side): readonly ElementId[] {
  return index.by(Replica, 'resourceId', resourceId).map(({ serverId }) => serverId);
}

/** A replica's role for comparison. Cluster status shows only the current roles, which a failover changes without any configuration change. */
function configuredRole({ role, serverId }: Replica, { design, managers }: Side): string {
  const hasStatus = design.imported?.sources.some((source) => /^(?:drbd-status|proc-drbd|mount)$/.test(source));
  return hasStatus && role !== 'tie-breaker' && managerOn(serverId, managers) ? UNKNOWN : role;
}

const isDefined = ({ resourceId }: Volume | Replica | RemoteCopy, _: Side, files: Coverage): boolean =>
  files.includes(resourceId) && files.describes(['drbd'], []);
const hasQuorum = ({ generation, quorum }: Resource): boolean => generation === '9' && quorum !== 'off';

export const drbdComparisons: readonly Comparison[] = [
  defineComparison({
    type: Resource,
    keys: ({ resourceName, name, imported }) => [resourceName, ...(imported ? [name] : [])],
    isExpected: ({ id }, side, files) => files.describes(['drbd'], serversOf(id, side)),
    // A design stands for its bundle, which has none of the deviations.
    statements: ({ imported }, { isConfig }) =>
      isConfig && imported
        ? (imported.deviations ?? []).map(({ name, value, isUnusual, ...origin }) => ({
            name,
            value,
            isUnusual,
            origin,
          }))
        : undefined,
    unstated: (resource, side) => {
      const places = new Map(bundlePlaces(resource, side).map((place) => [place.label, place]));
      return (text) => {
        const [name = '', ...label] = text.split(' ');
        return valueAt(places.get(label.join(' ')), name);
      };
    },
    facts: [
      {
        in: ['drbd'],
        fields: {
          generation: true,
          mode: true,
          protocol: true,
          // A bundle has no fencing policy for a resource that is switched manually.
          fencing: ({ id, fencing, mode, imported }, side) =>
            imported || mode === 'dual-primary' || serversOf(id, side).some((one) => managerOn(one, side.managers))
              ? fencing
              : 'dont-care',
          quorum: (resource) => (hasQuorum(resource) ? resource.quorum : 'off'),
          quorumNumber: (resource) =>
            hasQuorum(resource) && resource.quorum === 'number' ? resource.quorumNumber : undefined,
          onNoQuorum: (resource) => (hasQuorum(resource) ? resource.onNoQuorum : undefined),
          onNoData: (resource) => resource.onNoData ?? (hasQuorum(resource) ? resource.onNoQuorum : 'io-error'),
          minimumRedundancy: (resource) => (hasQuorum(resource) ? resource.minimumRedundancy : undefined),
          autoPromote: (resource, side) =>
            side.known(resource, 'generation') === '8.4'
              ? UNKNOWN
              : (resource.autoPromote ?? (resource.generation === '9' ? 'no' : UNKNOWN)),
          port: true,
          networkIds: ({ id, networkIds, generation }, side) =>
            networkIds
              .slice(0, generation === '9' ? undefined : 1)
              .map((networkId) => addressesIn(networkId, serversOf(id, side), side)),
          onIoError: ({ onIoError = 'detach' }) => onIoError,
          diskFlushes: ({ diskFlushes = 'yes' }) => diskFlushes,
          mdFlushes: ({ mdFlushes = 'yes' }) => mdFlushes,
          diskTimeout: ({ diskTimeout = 0 }) => diskTimeout,
          afterSb0pri: (resource) => splitBrainPolicies(resource)[0],
          afterSb1pri: (resource) => splitBrainPolicies(resource)[1],
          afterSb2pri: (resource) => splitBrainPolicies(resource)[2],
          rrConflict: ({ rrConflict = 'disconnect' }) => rrConflict,
          timeout: ({ timeout = 60 }) => timeout,
          pingInt: ({ pingInt = 10 }) => pingInt,
          connectInt: ({ connectInt = 10 }) => connectInt,
          onCongestion: ({ onCongestion = 'block' }) => onCongestion,
          cPlanAhead: ({ cPlanAhead = 20 }) => cPlanAhead,
          cMaxRate: ({ cMaxRate = 102_400 }) => cMaxRate,
          resyncRate: ({ resyncRate = 250 }) => resyncRate,
          cramHmacAlg: ({ cramHmacAlg = 'sha256' }) => cramHmacAlg,
          verifyAlg: ({ verifyAlg = 'sha256' }) => verifyAlg,
          // A bundle adds this option automatically for drbd-reactor.
          extraOptions: ({ extraOptions = [] }) =>
            optionTexts(
              extraOptions
                .map((option) => ({ ...option, value: normalValue(option.name, option.value) }))
                .filter(({ name, value }) => value !== normalValue(name)),
            ).filter((text) => text !== 'options.on-suspended-primary-outdated=force-secondary'),
        },
      },
    ],
  }),
  defineComparison({
    type: Volume,
    owners: ['resourceId'],
    keys: ({ resourceId, number }, side) => [`${side.nameOf(resourceId)}/${number}`],
    isExpected: isDefined,
    facts: [{ in: ['drbd', ...MANAGERS], fields: { minor: true } }],
  }),
  defineComparison({
    type: Replica,
    owners: ['resourceId', 'serverId'],
    keys: ({ resourceId, serverId }, side) => [`${side.nameOf(resourceId)} on ${side.nameOf(serverId)}`],
    isExpected: isDefined,
    facts: [
      { in: ['drbd', ...MANAGERS], fields: { role: configuredRole } },
      {
        in: ['drbd'],
        fields: {
          nodeId: ({ resourceId, nodeId }, { index }) =>
            index.find(Resource, resourceId)?.generation === '9' ? nodeId : UNKNOWN,
          disks: ({ disks, role }, side) => diskTexts(role === 'tie-breaker' ? [] : disks, side),
        },
      },
    ],
  }),
  defineComparison({
    type: RemoteCopy,
    owners: ['resourceId', 'serverId'],
    keys: ({ resourceId, serverId }, side) => [`${side.nameOf(resourceId)} on ${side.nameOf(serverId)}`],
    isExpected: isDefined,
    facts: [
      {
        in: ['drbd'],
        fields: {
          nodeId: true,
          disks: ({ disks }, side) => diskTexts(disks, side),
          serverId: (copy, side) => addressesIn(remoteNetworkOf(copy, side.index)?.id ?? '', [copy.serverId], side),
        },
      },
    ],
  }),
];

function diskTexts(disks: Replica['disks'], side: Side): ReturnType<typeof sorted> {
  return sorted(
    disks.map(({ volumeId, backingId, metaId, metaIndex }) => {
      const meta =
        metaId === undefined
          ? ''
          : `, metadata on ${side.nameOf(metaId)}${metaIndex === undefined ? '' : ` [${metaIndex}]`}`;
      return `${side.nameOf(volumeId)}: ${side.nameOf(backingId)}${meta}`;
    }),
  );
}
