import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DrawnPart, PartRole } from '#import/exported/drawnTopology.ts';
import { drawnHostName, drawnSize, siteOf } from '#import/exported/drawnValues.ts';
import type { TopologyImport } from '#import/exported/topologyImport.ts';
import { Disk, Server, Site } from '../model/elements/index.ts';
import { importDrawnNetworks } from './drawnNetworks.ts';
import {
  ASSUMED_DISKS,
  defaultDevice,
  defaultSize,
  IMPORT_HIDDEN_LAYERS,
  isOsDisk,
  splitSizeFromLabel,
} from './importServers.ts';

/** For each diagram layer, a part role. The layer stays visible if the imported diagram has a part with that role. */
const SHOWN_BY: Readonly<Record<string, PartRole>> = {
  sites: 'site',
  networks: 'network',
  addresses: 'network',
  'floating-addresses': 'address',
  'quorum-devices': 'quorum',
};

/** Imports the locations, servers, disks and networks of an exported diagram. */
export function importMachines(context: TopologyImport): void {
  const { builder, topology } = context;
  for (const layer of IMPORT_HIDDEN_LAYERS) {
    const role = SHOWN_BY[layer];
    if (role === undefined || context.parts(role).length === 0) context.hiddenLayers.add(layer);
  }
  for (const part of context.parts('site')) {
    const scale = /rack/i.test(part.name) ? 'rack' : /room/i.test(part.name) ? 'room' : 'site';
    context.add(Site, part, { scale, ...siteOf(part, context) });
    context.assume('Whether a location is a site, a room or a rack was derived from its name.');
  }
  const disksIn = groupBy(context.parts('disk'), ({ within }) => within[0]);
  let number = builder.all(Server).length;
  for (const part of context.parts('server')) {
    number += 1;
    const isNameless = part.name === '' || (topology.titles === 'roles' && /^(Master|Slave)$/.test(part.name));
    const hostName = isNameless ? builder.hostName(`server-${number}`) : drawnHostName(part, context);
    const serverId = context.add(Server, part, { hostName, ...siteOf(part, context) });
    if (isNameless) builder.update(Server, serverId, { name: hostName });
    importDisks(serverId, disksIn.get(part) ?? [], context);
  }
  importDrawnNetworks(context);
}

function importDisks(serverId: ElementId, parts: readonly DrawnPart[], context: TopologyImport): void {
  const counts = { os: 0, data: 0 };
  for (const part of parts) {
    const purpose = isOsDisk({ label: part.name }) ? 'os' : 'data';
    const sized =
      drawnSize(part) === undefined ? splitSizeFromLabel(part.name) : { name: part.name, size: drawnSize(part) };
    const device = defaultDevice(purpose, counts[purpose]++);
    const id = context.add(Disk, part, { serverId, purpose, size: sized.size || defaultSize(purpose), device });
    context.builder.update(Disk, id, { name: sized.name });
    context.storage.set(part, { id, name: sized.name, form: 'block' });
    context.assume(ASSUMED_DISKS);
  }
}
