import { buildEdit } from '#core/edits/editBuilder.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule, type RuleContext, type Violation } from '#core/rules/rule.ts';
import { addDisk } from '../../edits/storage/disks.ts';
import { addMount, ensureFilesystem } from '../../edits/storage/mounts.ts';
import { putIntoMount } from '../../edits/services/services.ts';
import { dataMountOf, isFloating } from '../../model/storage/dataMount.ts';
import { tiersOf } from '../../model/services/dependencies.ts';
import { Disk, Mount, Service } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { isStateless } from '../../model/presets/workload.ts';
import { mayMoveWithoutData } from '../mayMoveWithoutData.ts';
import { moveDataToMount } from '../moveDataToMount.ts';

export const rule = defineRule({
  id: 'common/service-without-mount',
  title: 'Service stores its data on the OS disk',
  severity: 'warning',
  effect: 'strands-data',
  remedy: 'Mount storage at or above the data directory, or move the data directory under a mount point.',
  sources: [
    { title: 'systemd.unit(5), RequiresMountsFor=' },
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, context) {
    const { index } = context;
    // Each member of a tier has its own copy of the data, unless its server mounts something that is meant for it.
    // A Kolab daemon belongs to the member beside which it runs.
    const members = presetOf(service).isKolabDaemon ? index.by(Service, 'serverId', service.serverId) : [service];
    const isReplica = members.flatMap((one) => tiersOf(one, index)).some(({ memberIds }) => memberIds.length > 1);
    if (isReplica && index.by(Mount, 'serverId', service.serverId).length === 0) return [];
    if (isStateless(service)) return [];
    if (dataMountOf(service, service.serverId, index) || mayMoveWithoutData(service, index)) return [];
    const fix = moveDataToMount(service, context);
    return [
      {
        message: `${service.name} stores its data in ${service.dataPath || 'an unspecified directory'}, which is not on any mount of ${formatName(index, service.serverId)}.`,
        related: [service.serverId],
        // Only a service that runs on several servers has a failover to lose. Static content is deployed to each.
        ...((!isFloating(service) || presetOf(service).data === 'static') && { effect: null }),
        ...(fix ? { fix } : offerStorage(service, context)),
      },
    ];
  },
});

/** Offers the mounts and data disks of the server, or a new disk if it has none. */
function offerStorage(service: Service, { index, managers }: RuleContext): Pick<Violation, 'gestures' | 'suggestions'> {
  const { id, serverId } = service;
  const places = [
    ...index.by(Mount, 'serverId', serverId),
    ...index.by(Disk, 'serverId', serverId).filter(({ purpose }) => purpose === 'data'),
  ];
  if (places.length > 0 || isFloating(service))
    return { gestures: places.slice(0, 3).map((place) => ({ drop: { move: id }, to: place.id })) };
  const edit = buildEdit(index.catalog, (builder) => {
    const sourceId = ensureFilesystem(builder, addDisk(builder, serverId, 'data').id, 'xfs').id;
    putIntoMount(builder, service, addMount(builder, { serverId, sourceId, stem: 'data' }), managers);
  });
  return { suggestions: [{ label: `Store the data of ${service.name} on a new disk`, edit }] };
}
