import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { MultipathMap } from '#formats/multipath/parseMultipath.ts';
import { leaveOut, quoted, settingOf, type Located, type Setting } from '#formats/config/source.ts';
import type { Server } from '#kinds/common/index.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from '../../index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { UnknownDevice } from '#kinds/common/import/config/storageProviders.ts';
import type { HostDocument } from '#import/config/documents.ts';
import { reportConflicts } from '#import/config/reportConflicts.ts';
import { applyMultipathSettings, checkMultipathConf } from './multipathSettings.ts';
import type { PathDevices } from './pathDevices.ts';

export interface SanImport {
  /** Adds a LUN with unknown values, on a placeholder array for the cluster's storage. */
  readonly addShared: (device: UnknownDevice) => Lun;
  /** Maps the storage to the servers, if it is a LUN. */
  readonly connect: (storage: ElementBase, servers: readonly Server[], at: SourceLine) => void;
}

/** A LUN as one file describes it. */
interface Sighting extends Located {
  readonly wwid: string;
  readonly alias: string | undefined;
  readonly document: HostDocument;
  readonly map?: MultipathMap;
  readonly settings?: readonly Setting[];
}

interface ImportedArray {
  readonly array: SanArray;
  readonly switches: SanSwitch[];
  readonly controllers: SanController[];
  readonly connected: Set<Server>;
  /** True if the LUN is assumed because no file describes it. */
  readonly isAssumed: boolean;
}

interface Scope extends ImportContext {
  readonly arrays: Map<string, ImportedArray>;
  readonly initiators: Map<Server, Initiator>;
}

/** Imports the LUNs of multipath.conf and `multipath -ll`. LUNs with the same vendor and product go into one array. */
export function importSan(context: ImportContext, paths: PathDevices): SanImport {
  const { draft, documents, hosts, devices } = context;
  const scope: Scope = { ...context, arrays: new Map(), initiators: new Map() };
  const luns = [...groupBy(sightingsOf(context), ({ wwid }) => wwid).values()];
  const modelOf = (sightings: readonly Sighting[]): string | undefined => sightings.find(({ map }) => map)?.map?.model;
  const anyModel = luns.map(modelOf).find(Boolean);
  for (const [model, group] of groupBy(luns, (sightings) => modelOf(sightings) ?? anyModel)) {
    const [[{ at }]] = group;
    const array = addArray(scope, { name: model ?? 'SAN array', at }, false);
    const [conf] = documents('multipath-conf');
    if (conf)
      applyMultipathSettings(draft, array, conf.content, {
        model,
        own: group.flat().find(({ settings }) => settings)?.settings ?? [],
      });
    for (const [index, sightings] of group.entries()) {
      const [{ wwid, at: line }] = sightings;
      const named = sightings.filter(({ alias }) => alias !== undefined);
      const alias = named[0]?.alias ?? wwid;
      const map = sightings.find((one) => one.map)?.map;
      const lunFields = {
        arrayId: array.id,
        number: index,
        size: map?.size,
        wwid,
        alias,
        volumeGroup: '',
        initiatorIds: [],
      };
      const lun = draft.add(Lun, { name: alias, at: line }, lunFields, ['number', 'volumeGroup', 'initiatorIds']);
      const numbered = map?.paths.find((path) => path.lun !== undefined);
      if (numbered) draft.set(lun, 'number', numbered.lun, numbered.at);
      const names = new Set([wwid, ...named.flatMap((one) => one.alias ?? [])]);
      const links = ['dm-uuid-mpath-', 'scsi-']
        .map((prefix) => prefix + wwid)
        .concat(`wwn-0x${wwid.slice(1)}`, `dm-name-${alias}`);
      devices.share(lun, [
        ...[...names].map((name) => `/dev/mapper/${name}`),
        ...links.map((link) => `/dev/disk/by-id/${link}`),
      ]);
      reportConflicts(
        draft,
        lun,
        named.map((one) => ({ at: one.at, facts: [{ name: 'the alias', value: one.alias ?? '', at: one.at }] })),
      );
      // Process the paths that a host reports first, so that they take precedence over assumed paths.
      for (const one of sightings.toSorted((a, b) => Number(!a.map) - Number(!b.map))) {
        if (one.map) paths.add(lun, hosts.of(one.document), one.map);
        if (!one.map && one.document.host === undefined) continue;
        const server = hosts.of(one.document);
        connect(scope, lun, server, one);
        // On other hosts, the same alias can name another LUN.
        if (one.alias !== undefined) devices.share(lun, [`/dev/mapper/${one.alias}`], server);
      }
    }
  }
  for (const [index, document] of documents('multipath-conf').entries()) {
    const { content } = document;
    checkMultipathConf(draft, draft.all(SanArray)[0], content);
    if (luns.length === 0 && Object.values(content).some((part: readonly unknown[]) => part.length > 0))
      leaveOut(
        draft.report,
        document,
        'This multipath.conf names no LUN and was not imported. Add the output of multipath -ll.',
      );
    else if (index > 0)
      for (const item of [...content.defaults, ...content.devices, ...content.overrides])
        leaveOut(draft.report, item, 'The settings of the first multipath.conf were imported for all hosts.', 'detail');
  }
  const assumed = new Map<ElementBase, SanArray>();
  return {
    addShared: (device) => {
      const array = assumed.get(device.owner) ?? addArray(scope, { name: 'Shared storage', at: device.at }, true);
      assumed.set(device.owner, array);
      return addUnknownLun(scope, array, device);
    },
    connect: (storage, servers, at) => {
      if (isA(Lun, storage)) for (const server of servers) connect(scope, storage, server, { at });
    },
  };
}

function addArray({ draft, arrays }: Scope, origin: Located & { readonly name: string }, isAssumed: boolean): SanArray {
  const fields = { transport: 'iscsi' as const, targetName: '', failoverSeconds: 0 };
  const array = draft.add(SanArray, origin, fields, ['transport', 'targetName', 'failoverSeconds']);
  if (isAssumed) draft.markAssumed(array);
  arrays.set(array.id, { array, switches: [], controllers: [], connected: new Set(), isAssumed });
  return array;
}

function addUnknownLun({ draft }: Scope, array: SanArray, { name, path, size, at }: UnknownDevice): Lun {
  const number = draft.all(Lun).length;
  const [, mapName] = /^\/dev\/mapper\/([\w.-]{1,100})$/.exec(path ?? '') ?? [];
  const alias = mapName ?? `shared${number + 1}`;
  const fields = { arrayId: array.id, number, size, wwid: '', alias, volumeGroup: '', initiatorIds: [] };
  const lun = draft.add(Lun, { name, at }, fields, ['arrayId', 'number', 'wwid', 'volumeGroup', 'initiatorIds']);
  if (mapName === undefined) draft.markUnknown(lun, 'alias');
  return lun;
}

function sightingsOf({ documents, draft }: ImportContext): readonly Sighting[] {
  return [
    ...documents('multipath-list').flatMap((document) =>
      document.content.map((map) => ({
        wwid: map.wwid,
        alias: map.alias === map.wwid ? undefined : map.alias,
        at: map.at,
        document,
        map,
      })),
    ),
    ...documents('multipath-conf').flatMap((document) =>
      document.content.maps.flatMap(({ settings, at }) => {
        const [wwid, alias] = ['wwid', 'alias'].map((name) => settingOf(settings, name)?.value);
        if (wwid === undefined)
          leaveOut(
            draft.report,
            { at, settings },
            `The map ${quoted(alias ?? '')} has no WWID, so multipath ignores it.`,
          );
        return wwid === undefined ? [] : [{ wwid, alias, at, document, settings }];
      }),
    ),
  ];
}

/** The maximum number of paths imported per LUN: a safety limit, above the number that any array offers. */
const MAX_PATHS = 32;

/**
 * Gives a server an initiator and paths. No file shows switches or controllers, so one of each is assumed per adapter, with at most two
 * controllers.
 */
function connect(scope: Scope, lun: Lun, server: Server, { at, map }: Located & Pick<Sighting, 'map'>): void {
  const { draft, arrays, initiators, documents, hosts } = scope;
  const imported = arrays.get(lun.arrayId);
  if (!imported) return;
  const { array, switches, controllers, connected, isAssumed } = imported;
  const initiator =
    initiators.get(server) ??
    draft.add(Initiator, { name: 'Initiator', at }, { serverId: server.id, wwn: '' }, ['wwn']);
  if (!initiators.has(server)) {
    const own = documents('initiator').find((document) => hosts.findOf(document) === server);
    draft.take(initiator, 'wwn', own && settingOf(own.content, 'InitiatorName'));
    if (isAssumed) draft.markAssumed(initiator);
    initiators.set(server, initiator);
  }
  if (!lun.initiatorIds.includes(initiator.id)) lun.initiatorIds.push(initiator.id);
  if (connected.has(server)) return;
  connected.add(server);
  const paths = map?.paths.slice(0, MAX_PATHS) ?? [];
  const adapters = [...new Set(paths.map(({ adapter }) => adapter))];
  const ends =
    paths.length === 0
      ? [{ at, fabric: 0, controller: 0 }]
      : paths.map((path, index) => ({ at: path.at, fabric: adapters.indexOf(path.adapter), controller: index % 2 }));
  for (const end of ends) {
    const fabric = (switches[end.fabric] ??= draft.add(
      SanSwitch,
      { name: `Fabric ${end.fabric + 1}`, at: end.at },
      {},
    ));
    const origin = { name: `Controller ${end.controller + 1}`, at: end.at };
    const controller = (controllers[end.controller] ??= draft.add(
      SanController,
      origin,
      { arrayId: array.id, port: '' },
      ['port'],
    ));
    const fields = { serverId: server.id, switchId: fabric.id, controllerId: controller.id };
    const path = draft.add(SanPath, { name: `${server.name} to ${controller.name}`, at: end.at }, fields, [
      'switchId',
      'controllerId',
    ]);
    if (paths.length === 0) draft.markAssumed(path);
    if (!isAssumed) continue;
    draft.markUnknown(fabric, 'networkId');
    for (const element of [fabric, controller, path]) draft.markAssumed(element);
  }
}
