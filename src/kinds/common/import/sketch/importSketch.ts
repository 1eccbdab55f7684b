import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import { cleanText } from '#formats/dot/dotText.ts';
import type { Draft, ImportProblem } from '#import/draft.ts';
import type { DraftBuilder } from '#import/draftBuilder.ts';
import { listUnkept, placesOf } from '#import/sketch/listUnkept.ts';
import type { Sketch, SketchEdge, SketchFrame, SketchItem, SketchNode } from '#import/sketch/sketch.ts';
import type { Dependent } from '../../model/services/dependencies.ts';
import { Arrow, Box, Frame, Site } from '../../model/elements/index.ts';
import { createDependentFinder, type DependentFinder } from './findDependents.ts';
import { iconOf } from './iconOf.ts';
import { importTiers } from './importTiers.ts';
import { framesAround, isMarkedAsTier, textLines, type SketchImport } from './sketchImport.ts';
import { importRoutedSubnet } from './importRoutedSubnet.ts';

/** Adds the nodes, frames and edges that are not storage to a draft: as boxes, frames and arrows, or as the tiers and dependencies of an export. */
export function importSketch(sketch: Sketch, draft: Draft, builder: DraftBuilder): Draft {
  const { context, finish } = startImport(sketch, draft, builder);
  const isLeft = ({ place }: SketchItem): boolean => !builder.recognized.has(place);
  const [nodes, frames] = [sketch.nodes.filter(isLeft), sketch.frames.filter(isLeft)];
  // The workbench style draws an empty frame as a node.
  const isFrame = ({ classes }: SketchItem): boolean => classes[0] === 'frame';
  for (const node of nodes) importRoutedSubnet(node, context);
  for (const node of nodes)
    if (!context.elementOf(node) && !isMarkedAsTier(node) && !isFrame(node)) addBox(node, context);
  const dependentsAt = createDependentFinder(context);
  const memberLines = importTiers(context, dependentsAt);
  for (const node of nodes) if (!context.elementOf(node) && !isFrame(node)) addBox(node, context);
  for (const frame of [...frames, ...nodes]) if (!context.elementOf(frame)) addFrame(frame, context);
  for (const item of [...sketch.frames, ...sketch.nodes]) nest(item, context);
  const edges = sketch.edges.filter((edge) => !builder.recognized.has(edge.source) && !memberLines.has(edge));
  for (const edge of edges) {
    if (edge.classes[0] !== 'dependency' || !addDependency(edge, dependentsAt, context)) addArrow(edge, context);
  }
  const { elements, problems } = finish();
  if (elements.length === 0) problems.push({ place: 'the whole graph', message: 'The graph has no visible nodes.' });
  return {
    ...draft,
    elements,
    problems: [...draft.problems, ...problems, ...listUnkept({ ...sketch, nodes, frames, edges })],
  };
}

function startImport(
  sketch: Sketch,
  draft: Draft,
  builder: DraftBuilder,
): {
  readonly context: SketchImport;
  finish(): { readonly elements: ElementBase[]; readonly problems: ImportProblem[] };
} {
  const elements = new Map<ElementId | undefined, ElementBase>(draft.elements.map((element) => [element.id, element]));
  const ids = new Map<SketchFrame, ElementId>();
  const notes: { readonly item: SketchItem; readonly message: string }[] = [];
  const context: SketchImport = {
    sketch,
    builder,
    elementOf: (item) => item && elements.get(ids.get(item) ?? builder.recognized.get(item.place)),
    assign: (item, id) => {
      ids.set(item, id);
      const added = builder.elements.findLast((element) => element.id === id);
      if (added) elements.set(id, added);
    },
    patch: <T extends ElementBase>(id: ElementId, change: (element: T) => Partial<T>) => {
      const element = elements.get(id);
      if (element) elements.set(id, { ...element, ...change(element as T) });
    },
    note: (item, message) => notes.push({ item, message }),
  };
  return {
    context,
    finish: () => ({
      elements: [...draft.elements, ...builder.elements].map((element) => elements.get(element.id) ?? element),
      problems: [...groupBy(notes, ({ message }) => message)].map(([message, own]) => ({
        place: placesOf(own.map(({ item }) => item)),
        message,
      })),
    }),
  };
}

function fit(text: string, most: number, item: SketchItem, { note }: SketchImport): string {
  if (text.length > most) note(item, `The text was cut to ${most} characters.`);
  return cleanText(text.slice(0, most));
}

function colorOf({ color }: SketchItem): { readonly color?: string } {
  return color === undefined ? {} : { color };
}

function addBox(node: SketchNode, context: SketchImport): void {
  const isExported = node.classes[0] === 'box';
  // In an export, the first line is the name even if it is empty, and the last can be the stated availability.
  const [name = '', ...lines] = isExported ? node.lines : textLines(node);
  const rest = lines.filter((line) => line !== '');
  const percent = Number(isExported ? /^([\d.]+) % available$/.exec(rest.at(-1) ?? '')?.[1] : undefined);
  const isStated = percent > 0 && percent <= 100;
  const description = fit(rest.slice(0, isStated ? -1 : undefined).join('\n'), MAX_NOTE_LENGTH, node, context);
  const id = context.builder.add(Box, fit(name, MAX_NAME_LENGTH, node, context), {
    ...(description !== '' && { description }),
    icon: iconOf(node, name),
    ...colorOf(node),
    ...(isStated && { availabilityPercent: percent }),
  });
  context.assign(node, id);
}

function addFrame(frame: SketchFrame, context: SketchImport): void {
  const name = fit(textLines(frame).join('\n'), MAX_NAME_LENGTH, frame, context);
  context.assign(frame, context.builder.add(Frame, name, colorOf(frame)));
}

/** Puts an element in the plain frame and the location that it is drawn in. */
function nest(item: SketchFrame, { elementOf, patch, note }: SketchImport): void {
  const element = elementOf(item);
  if (!element) return;
  const around = framesAround(item).flatMap((frame) => elementOf(frame) ?? []);
  const isSketched = isA(Box, element) || isA(Frame, element);
  const [parent] = around;
  const container = isSketched ? around.find((one) => isA(Frame, one) || isA(Site, one)) : parent;
  const site = around.find((one) => isA(Site, one));
  if (isA(Frame, container)) patch(element.id, () => ({ frameId: container.id }));
  if (isSketched && site) patch<Box>(element.id, () => ({ siteId: site.id }));
  if (isSketched && parent !== container && parent?.type !== 'tier') {
    note(item, 'A box or a frame cannot be inside a machine, a cluster or a pool. It was placed beside it.');
  }
}

/** False if the edge does not join services, tiers or boxes. */
function addDependency(edge: SketchEdge, dependentsAt: DependentFinder, { patch }: SketchImport): boolean {
  const [to] = dependentsAt(edge, 'to');
  const users = dependentsAt(edge, 'from').filter(({ id }) => id !== to?.id);
  if (!to || users.length === 0) return false;
  for (const { id } of users)
    patch<Dependent>(id, ({ callsIds = [] }) => ({ callsIds: [...new Set([...callsIds, to.id])] }));
  return true;
}

function addArrow(edge: SketchEdge, context: SketchImport): void {
  const [from, to] = [context.elementOf(edge.from), context.elementOf(edge.to)];
  if (!from || !to) {
    const end = edge.from && edge.to ? 'something that was not imported' : 'an invisible node';
    return context.note(edge, `Not imported: the edge ends at ${end}.`);
  }
  if (edge.classes[0] === 'dependency') {
    context.note(
      edge,
      'The graph does not show which services the dependency joins. It was imported as a plain arrow.',
    );
  }
  const name = fit(textLines(edge).join('\n'), MAX_NAME_LENGTH, edge, context);
  context.builder.add(Arrow, name, {
    fromId: from.id,
    toId: to.id,
    direction: edge.heads,
    line: edge.line,
    ...colorOf(edge),
  });
}
