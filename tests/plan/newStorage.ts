// Points a reference at a copy of its storage, on new disks or a new LUN or filer.
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';

const OWN_VALUES = {
  disk: ({ device }) => ({ device: `/dev/vg9/${device.split('/').at(-1)}` }),
  'drbd-resource': ({ resourceName }) => ({ resourceName: `${resourceName}9`, port: 7799 }),
  'drbd-volume': ({ minor }) => ({ minor: minor + 20 }),
  'drbd-replica': () => ({}),
  filesystem: () => ({}),
  lun: ({ wwid }) => ({ number: 9, wwid: `${wwid.slice(0, -2)}f9`, alias: 'new' }),
  export: ({ path }) => ({ path: `${path}9`, fsid: 99 }),
  filer: ({ ip }) => ({ hostName: 'nas9', ip: ip.replace(/\d+$/, '199') }),
  'gluster-volume': () => ({ volumeName: 'new' }),
  brick: ({ path }) => ({ path: `/new${path}`, mountPoint: undefined }),
};

const FIELDS = ['sourceId', 'backingId', 'filerId', 'rawVolumes', 'disks', 'diskIds'];

/** The first storage in a field. */
const storageIn = (design, value) =>
  [value]
    .flat()
    .map((one) => design.elements[one?.storageId ?? one?.backingId ?? one])
    .find((one) => one?.type in OWN_VALUES);

export function withNewStorage(design, id, field) {
  const { index, paths } = engine.analyze(design).view;
  const storage = storageIn(design, design.elements[id][field]);
  const parts = new Set([storage]);
  for (const { id: partId, type, resourceId } of parts) {
    const owned = type === 'drbd-resource' ? index.referrers(partId).map(({ element }) => element.id) : [];
    for (const one of [...(type === 'export' ? [] : paths.restsOn(partId)), resourceId, ...owned])
      if (index.get(one)?.type in OWN_VALUES) parts.add(index.get(one));
  }
  const renamed = (value) =>
    JSON.parse(JSON.stringify(value), (key, one) =>
      key !== 'type' && parts.has(design.elements[one]) ? `${one}-new` : one,
    );
  const copies = [...parts].map((one) =>
    renamed({
      ...one,
      imported: undefined,
      identifiers: undefined,
      name: `New ${one.name}`,
      order: one.order + 1000,
      ...OWN_VALUES[one.type](one),
      ...(one.volumeGroup && { volumeGroup: `${one.volumeGroup}9` }),
    }),
  );
  return patchElement(putElements(design, copies), id, { [field]: renamed(design.elements[id][field]) });
}

/** An edit for each reference to storage. */
export const storageEdits = (design) =>
  Object.values(design.elements).flatMap((element) =>
    FIELDS.filter((field) => storageIn(design, element[field])).map((field) => ({
      what: `${element.id}: ${field} on new storage`,
      make: () => withNewStorage(design, element.id, field),
    })),
  );
