import { putElements, removeElements, type NewId } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { markEntered, valueOriginOf, withExamples } from '#core/edits/valueOrigins.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { Design } from '#core/model/design.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { Finding } from '#core/rules/rule.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { setLayersShown } from '#diagram/model/setLayers.ts';
import type { Engine } from '#engine/addRules.ts';
import {
  Disk,
  Filesystem,
  Network,
  Server,
  Site,
  ensureFilesystem,
  isClusterFilesystem,
  locatedPartsOf,
  openNetworks,
  Address,
  stackOf,
  type Located,
} from '#kinds/common/index.ts';
import type { EditState } from '#kinds/contract/kind.ts';
import { BuildError, createBuilder, type Builder } from '#templates/builder.ts';
import type { StorageType } from '#templates/wizards/storageType.ts';
import { isOfType, dataSetsAt, type DataSet } from './dataSets.ts';
import { keepSketch } from './keepSketch.ts';
import { remount } from './remount.ts';
import { removeReleased } from './removeReleased.ts';
import { whyNotOn } from './whyNotOn.ts';

export interface StorageChange {
  /** A mount, a cluster, or anything else that uses or holds mounted storage. */
  readonly elementId: ElementId;
  readonly type: StorageType;
}

/** Puts mounted data on another type of storage. Servers, services, addresses, views and the sketch stay, and what is left unused goes. */
export function changeStorage(
  engine: Engine,
  design: Design,
  { elementId, type }: StorageChange,
  newId: NewId,
): Result<Design, string> {
  const before = engine.analyze(design);
  const { index } = before;
  const chosen = dataSetsAt(before, elementId).filter((data) => !isOfType(data, type, index));
  if (chosen.length === 0) return fail(`The data is on ${type.title} already.`);
  // All volumes of a resource have its mode.
  const whole = chosen.flatMap((data) =>
    data.storage.type === type.elementType
      ? dataSetsAt(before, index.parentOf(data.storage)?.id ?? '').filter(
          ({ storage }) => storage.type === type.elementType,
        )
      : data,
  );
  const sets = [...new Map(whole.map((data) => [data.source.id, data])).values()];
  const reasons = sets.flatMap((data) => whyNotOn(type, data, before) ?? []);
  if (reasons.length > 0) return fail(reasons.join(' '));
  const builder = createBuilder(engine, design, newId);
  try {
    if (type.needsCluster) for (const data of sets) joinOneCluster(engine, builder, data);
    replaceStorage(builder, sets, type);
  } catch (error) {
    if (error instanceof BuildError) return fail(error.message);
    throw error;
  }
  // The rules know the settings that each type needs, such as the quorum policy under GFS2.
  const keyOf = (finding: Finding): string => `${finding.ruleId} ${finding.elementId}`;
  const known = new Set(before.findings.map(keyOf));
  const wants = (finding: Finding): boolean => finding.severity !== 'info' && !known.has(keyOf(finding));
  const { design: fixed, left } = engine.applySafeFixes(builder.design, { newId, wants });
  const error = left.find((finding) => wants(finding) && isBlocking(finding));
  if (error) {
    const obstacle = index.get(error.elementId);
    const isOnlyObstacle =
      obstacle !== undefined &&
      changeStorage(engine, removeElements(engine.catalog, design, [obstacle.id]), { elementId, type }, newId).ok;
    const step = isOnlyObstacle ? `To allow it, first delete ${obstacle.name}.` : error.remedy;
    return fail(['This would cause an error:', error.message, step].filter(Boolean).join(' '));
  }
  const added = Object.values(fixed.elements).filter(({ id }) => !index.get(id));
  const marked = putElements(
    fixed,
    added.map((element) => withExamples(engine.catalog, element)),
  );
  const sizes = new Set(sets.flatMap((data) => (hasExampleSize(data, before) ? [] : (data.size ?? []))));
  const sized = added.filter((element) => sizes.has(Number(fieldValue(element, 'size'))));
  const converted = markEntered(
    engine.catalog,
    marked,
    sized.map(({ id }) => ({ elementId: id, field: 'size' })),
  );
  // Nothing else in a figure connects the servers to storage that they mount over the network.
  const isRemote = sets.some((data) => type.fsType(data) === undefined);
  return succeed(isRemote ? setLayersShown(converted, ['mounts'], true) : converted);
}

function hasExampleSize({ source }: DataSet, { index, paths }: EditState): boolean {
  return stackOf([source.id], paths).some((layer) => {
    const schema = index.catalog.get(layer.type)?.fields['size'];
    const note = schema && metadataOf(schema);
    return note !== undefined && ['example', 'unknown'].includes(valueOriginOf(layer, 'size', note) ?? '');
  });
}

function joinOneCluster(engine: Engine, builder: Builder, { serverIds }: DataSet): void {
  const { managers } = engine.analyze(builder.design);
  const [manager] = serverIds.flatMap((id) => managerOn(id, managers) ?? []);
  if (serverIds.length < 2) return;
  const clusterId = manager?.elementId ?? builder.drop('cluster');
  for (const id of serverIds) if (!manager?.serverIds.includes(id)) builder.move(id, clusterId);
}

function replaceStorage(builder: Builder, sets: readonly DataSet[], type: StorageType): void {
  const before = builder.index;
  const successors = new Map<ElementId, ElementId>();
  // Disks and networks can serve the new storage, except the fabrics of a SAN.
  const isReusable = (one: ElementBase): boolean =>
    [one, ...before.referrers(one.id).map(({ element }) => element)].some((own) => own.type === type.elementType) ||
    isA(Disk, one) ||
    isA(Address, one) ||
    isA(Server, one) ||
    isA(Site, one) ||
    (isA(Network, one) && openNetworks(before).includes(one));
  for (const { id } of sets.flatMap(({ mounts }) => mounts)) builder.patch({ [id]: { sourceId: undefined } });
  builder.apply((design) => removeReleased(before, design, isReusable));
  let deviceId: ElementId | undefined;
  for (const data of sets) {
    const former = before.parentOf(data.storage) ?? data.storage;
    const models = [former, ...data.serverIds.flatMap((id) => before.get(id) ?? [])];
    for (const exporterId of type.adoptExports ? data.exporterIds : []) {
      deviceId = type.adoptExports?.(builder, data, exporterId) ?? '';
      locate(builder, deviceId, models);
      successors.set(exporterId, deviceId);
    }
    if (type.adoptExports && data.exporterIds.length > 0 && data.services.length === 0) continue;
    const fsType = filesystemFor(data, type);
    // An NFS server fails over with its mount.
    const isExported = !type.adoptExports && data.exporterIds.length > 0;
    const isShared = (fsType === undefined || fsType === 'gfs2') && !isExported;
    const storageId = data.storage.type === type.elementType ? data.storage.id : type.add(builder, data, deviceId);
    deviceId = ancestorsOf(builder.index, storageId)[1]?.id ?? storageId;
    if (type.mode !== undefined) builder.set(deviceId, 'mode', type.mode);
    if (fsType) builder.apply(buildEdit(before.catalog, (edit) => ensureFilesystem(edit, storageId, fsType)));
    remount(builder, data, storageId, isShared);
    if (!before.get(deviceId)) locate(builder, deviceId, models);
    successors.set(former.id, deviceId).set(data.storage.id, storageId);
    for (const { id } of data.mounts) successors.set(id, data.mounts[0].id);
  }
  builder.apply((design) => keepSketch(before, removeReleased(before, design), successors));
}

function filesystemFor(data: DataSet, type: StorageType): Filesystem['fsType'] | undefined {
  const { source } = data;
  const fsType = type.fsType(data);
  return fsType === 'xfs' && isA(Filesystem, source) && !isClusterFilesystem(source) ? source.fsType : fsType;
}

/** A new array, filer or pool goes where the former one was, or else to the preferred server. If the servers are apart, so are the peers of a pool. */
function locate(builder: Builder, deviceId: ElementId, models: readonly Located[]): void {
  const device = builder.index.get(deviceId);
  const parts = device ? locatedPartsOf(device, builder.index) : [];
  const { index } = builder;
  const used = [...new Set(models.flatMap(({ siteId }) => index.find(Site, siteId) ?? []))];
  const beside = index.all(Site).filter(({ scale, siteId }) => used[1]?.scale === scale && used[1].siteId === siteId);
  const sites = [...new Set([...used, ...beside])];
  for (const [at, { id }] of parts.entries()) builder.patch({ [id]: { siteId: sites[at % sites.length]?.id } });
  if (parts.length > 0) builder.patch({ [deviceId]: { frameId: models[0]?.frameId } });
}
