import { defineClaim, type ClaimType } from '#core/claims/claim.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { DEVICES, PORTS, possibleServersOf, presetOf, Service, VOLUME_GROUPS } from '#kinds/common/index.ts';
import { RemoteCopy, Replica, Resource, Volume } from './elements.ts';

export const RESOURCE_NAME = defineClaim({
  type: Resource,
  namespace: { label: 'resource name' },
  field: 'resourceName',
});

export const RESOURCE_PORT = defineClaim({
  type: Resource,
  namespace: PORTS,
  field: 'port',
  scopesOf: ({ id }, index) => [id, ...serversOf(id, index)],
  isAllocatedGlobally: true,
});

/** Standard TCP ports that each type of service may use but its preset does not open (services(5), IANA). */
const RELATED_PORTS: Readonly<Record<string, readonly number[]>> = { imap: [110, 995, 4190], database: [3306, 5432] };

const PORTS_TO_AVOID = defineClaim({
  type: Service,
  namespace: PORTS,
  valuesOf: (service) => RELATED_PORTS[presetOf(service).layer] ?? [],
  scopesOf: possibleServersOf,
  tolerates: (_, { element }) => !isA(Resource, element),
  hasPrecedence: true,
});

export const VOLUME_NUMBER = defineClaim({
  type: Volume,
  namespace: { label: 'volume number' },
  field: 'number',
  scopesOf: ({ resourceId }) => [resourceId],
});

export const VOLUME_MINOR = defineClaim({
  type: Volume,
  namespace: { label: 'minor number' },
  field: 'minor',
  scopesOf: ({ id, resourceId }, index) => [id, ...serversOf(resourceId, index)],
  isAllocatedGlobally: true,
});

const VOLUME_DEVICE = defineClaim({
  type: Volume,
  namespace: DEVICES,
  valuesOf: ({ minor }) => [{ text: `/dev/drbd${minor}`, holder: 'DRBD' }],
  scopesOf: ({ resourceId }, index) => serversOf(resourceId, index),
  hasPrecedence: true,
});

export const VOLUME_GROUP = defineClaim({
  type: Volume,
  namespace: VOLUME_GROUPS,
  field: 'volumeGroup',
  scopesOf: ({ id, resourceId }, index) => [id, ...serversOf(resourceId, index)],
  isAllocatedGlobally: true,
});

export const REPLICA_SERVER = defineClaim({
  type: Replica,
  namespace: { label: 'server' },
  valuesOf: ({ serverId }) => [serverId],
  scopesOf: ({ resourceId }) => [resourceId],
});

export const REPLICA_NODE_ID = defineClaim({
  type: Replica,
  namespace: { label: 'node ID' },
  field: 'nodeId',
  scopesOf: ({ resourceId }) => [resourceId],
});

const COPY_NODE_ID = defineClaim({
  type: RemoteCopy,
  namespace: REPLICA_NODE_ID.namespace,
  field: 'nodeId',
  scopesOf: ({ resourceId }) => [resourceId],
});

/** The id of a metadata device, followed by the index. A volume without an index occupies the entire device. */
export const METADATA_SLOTS = defineClaim({
  type: Replica,
  namespace: { label: 'metadata location', containersOf: (key) => (key.includes(' ') ? key.split(' ', 1) : []) },
  valuesOf: ({ id, role, disks }) =>
    (role === 'tie-breaker' ? [] : disks).flatMap(({ metaId, metaIndex = '' }, row) =>
      metaId === undefined ? [] : { text: `${metaId} ${metaIndex}`.trim(), holder: `${id} ${row}` },
    ),
});

function serversOf(resourceId: ElementId, index: DesignIndex): readonly ElementId[] {
  return [...index.by(Replica, 'resourceId', resourceId), ...index.by(RemoteCopy, 'resourceId', resourceId)].map(
    ({ serverId }) => serverId,
  );
}

export const claims: readonly ClaimType[] = [
  RESOURCE_NAME,
  RESOURCE_PORT,
  PORTS_TO_AVOID,
  VOLUME_NUMBER,
  VOLUME_MINOR,
  VOLUME_DEVICE,
  VOLUME_GROUP,
  REPLICA_SERVER,
  REPLICA_NODE_ID,
  COPY_NODE_ID,
  METADATA_SLOTS,
];
