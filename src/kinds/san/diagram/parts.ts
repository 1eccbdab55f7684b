import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { RowState } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import { isLayerShown, mayName, sizeDetail, wiringOf } from '#kinds/common/index.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import { Lun, SanArray, SanController, SanPath, SanSwitch } from '../model/elements.ts';
import { isAlive } from '../model/sanPaths.ts';

const LAYER = 'san-paths';

/** An array is a card with its controllers and LUNs. Each switch is a card with a color that its paths share. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const { index } = context;
  const switches = index.all(SanSwitch);
  // An iSCSI fabric has the color of its network.
  const colors = new Map(switches.map(({ id, networkId }) => [id, context.colorOf(networkId ?? id)]));
  return [
    ...index.all(SanArray).map(({ id, name, transport, order, siteId }): DiagramPart => ({
      part: 'card',
      elementId: id,
      role: 'storage',
      icon: 'server',
      name,
      title: name,
      subtitles: [transport === 'fc' ? 'Fibre Channel' : 'iSCSI'],
      order,
      siteId,
      docs: { group: 'array' },
    })),
    ...switches.flatMap((item) => switchParts(item, colors.get(item.id) ?? 0, context)),
    ...index.all(SanController).map((controller) => controllerRow(controller, colors, context)),
    ...index.all(Lun).map(({ id, arrayId, name, size }): DiagramPart => ({
      part: 'row',
      elementId: id,
      cardId: arrayId,
      section: 'disk',
      icon: 'lun',
      label: name,
      details: sizeDetail(size, context),
      docs: { description: /\bLUN\b/.test(name) ? [] : ['LUN'] },
    })),
    ...index.all(SanController).flatMap((controller) => lunLinks(controller, context)),
  ];
}

function switchParts(item: SanSwitch, color: number, context: DrawContext): DiagramPart[] {
  const { index, simulation } = context;
  const { id, name, order, siteId, networkId } = item;
  const paths = index.by(SanPath, 'switchId', id);
  const works = (path: SanPath): boolean => isAlive(path, wiringOf(index, simulation));
  const line = { part: 'link', meaning: 'path', heads: 'none', color, layer: LAYER } as const;
  const perController = groupBy(paths, (path) => path.controllerId);
  const ports = groupBy(perController.keys(), (one) => index.find(SanController, one)?.arrayId);
  const card = { elementId: id, role: 'fabric', icon: 'switch', name, title: name, order, siteId, color } as const;
  return [
    { part: 'card', ...card, subtitles: [], networkId, layer: LAYER },
    ...[...groupBy(paths, (path) => path.serverId)].map(([serverId, own]): DiagramPart => ({
      part: 'row',
      elementId: own[0].id,
      alsoIds: own.slice(1).map((path) => path.id),
      cardId: serverId,
      section: 'fact',
      icon: 'switch',
      label: count(own.length, 'path'),
      details: mayName(id, context) ? [`via ${name}`] : [],
      state: pathState(own.filter(works).length, own.length),
      color,
      layer: LAYER,
      docs: false,
    })),
    ...paths.map((path): DiagramPart => ({
      ...line,
      elementId: path.id,
      key: 'switch',
      from: path.serverId,
      to: id,
      label: [],
      isCut: !works(path),
      isCable: true,
    })),
    ...[...ports.values()].flatMap((controllerIds) =>
      controllerIds.map((to): DiagramPart => ({
        ...line,
        elementId: id,
        key: to,
        from: id,
        to,
        label: [count(controllerIds.length, 'port')],
        isCut: perController.get(to)?.some(works) !== true,
      })),
    ),
  ];
}

function pathState(working: number, all: number): RowState {
  if (working === all) return { word: '', tone: 'plain' };
  return working === 0 ? { word: 'down', tone: 'bad' } : { word: `${all - working} down`, tone: 'caution' };
}

function controllerRow(
  { id, arrayId, name, port }: SanController,
  colors: ReadonlyMap<ElementId, number>,
  context: DrawContext,
): DiagramPart {
  const { index } = context;
  const [switchId, ...others] = new Set(index.by(SanPath, 'controllerId', id).map((path) => path.switchId));
  return {
    part: 'row',
    elementId: id,
    cardId: arrayId,
    section: 'fact',
    icon: 'controller',
    label: name,
    details: isLayerShown('addresses', context) ? [port] : [],
    color: others.length === 0 && isLayerShown(LAYER, context) ? colors.get(switchId ?? '') : undefined,
  };
}

/** Every controller serves every LUN of its array. */
function lunLinks({ id, arrayId }: SanController, { index }: DrawContext): DiagramPart[] {
  const link = { part: 'link', key: id, from: id, meaning: 'path', heads: 'none', label: [], docs: false } as const;
  return index.by(Lun, 'arrayId', arrayId).map((lun) => ({ ...link, elementId: lun.id, to: lun.id }));
}

function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}
