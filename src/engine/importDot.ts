import type { NewId } from '#core/edits/edit.ts';
import { withExamples } from '#core/edits/valueOrigins.ts';
import { once } from '#core/lazy.ts';
import type { ElementBase } from '#core/model/element.ts';
import { MAX_DESIGN_LENGTH } from '#core/model/loadDesign.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { lookOf } from '#diagram/model/lookOf.ts';
import { PLACED_CLASS } from '#formats/dot/dotAst.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { cleanText } from '#formats/dot/dotText.ts';
import type { Draft } from '#import/draft.ts';
import { createDraftBuilder, type DraftBuilder } from '#import/draftBuilder.ts';
import type { DrawnTopology } from '#import/exported/drawnTopology.ts';
import { expandPicture } from '#import/exported/expandPicture.ts';
import { readQuorateDot } from '#import/exported/readQuorateDot.ts';
import { createImportState, finishImport } from '#import/exported/topologyImport.ts';
import { withUsualWords } from '#import/exported/withUsualWords.ts';
import { fromPlacedDot } from '#import/fromPlacedDot.ts';
import { formatCount } from '#import/limits.ts';
import { importLook } from '#import/look/importLook.ts';
import { isMarked, isMarkedAsSketch, isPicture, withoutMarkedSketch } from '#import/ownClasses.ts';
import { readSketch } from '#import/sketch/readSketch.ts';
import type { Sketch } from '#import/sketch/sketch.ts';
import { formatBytes } from '#kinds/common/index.ts';
import { createNetworkPlanner, importers } from '#kinds/importers.ts';
import { engine } from './editorEngine.ts';

/**
 * Imports a DOT graph. A graph written by Quorate is read by all element kinds together. Any other graph goes to the most specific kind that
 * recognizes it; other kinds may add to the result. The rest becomes boxes, frames and arrows, and the first graph keeps its look. `earlier` holds elements from previous graphs: the
 * draft reuses their networks and avoids their names and addresses.
 */
export function importDot(source: DotGraph, newId: NewId, earlier: readonly ElementBase[] = []): Result<Draft, string> {
  const pictured = isPicture(source) ? importLook(source, true) : undefined;
  const expanded = pictured ? expandPicture(withUsualWords(source, pictured)) : succeed(source);
  if (!expanded.ok) return expanded;
  const isPlaced = source.attributes['class'] === PLACED_CLASS;
  const graph = isPlaced ? fromPlacedDot(source) : expanded.value;
  const builder = createDraftBuilder(newId, earlier);
  const next = ({ elements }: Draft): DraftBuilder => ({
    ...createDraftBuilder(newId, [...earlier, ...elements]),
    recognized: builder.recognized,
  });
  const unmarked = withoutMarkedSketch(graph);
  const topology = readQuorateDot(unmarked);
  const storage = topology ? importTopology(topology, unmarked, builder) : importStorage(unmarked, builder, next);
  const isForeign = !isPlaced && !topology && !graph.nodes.some(isMarked) && earlier.length === 0;
  const look = pictured ?? (isForeign ? importLook(graph, storage !== undefined) : 'kolab');
  const sketch = readSketch({ ...graph, look: lookOf(look) });
  const read = importers.reduce(
    (sofar, kind) => kind.importRest?.(sketch, sofar, next(sofar)) ?? sofar,
    storage ?? emptyDraft(sketch),
  );
  const draft: Draft = {
    ...read,
    ...(look !== 'kolab' && { look }),
    elements: withInventedMarked(read.elements, graph),
  };
  // A default label is repeated in every node and edge, so a short graph can give a long design.
  return JSON.stringify([...earlier, ...draft.elements], undefined, 4).length > MAX_DESIGN_LENGTH
    ? fail(
        `The design would have more than ${formatCount(MAX_DESIGN_LENGTH)} characters. Shorten the labels, or split the graph.`,
      )
    : succeed(draft);
}

/** Marks the addresses, devices and sizes that the graph does not contain as examples. */
function withInventedMarked(elements: readonly ElementBase[], graph: DotGraph): readonly ElementBase[] {
  const words = once(
    () =>
      new Set(
        JSON.stringify(graph)
          .replace(/\\+[nlr]/g, ' ')
          .toLowerCase()
          .match(/[\d.]+ [kmgtp]ib|[\w./:-]+/g),
      ),
  );
  const isInvented = (value: string | number, field: string): boolean =>
    field === 'userName' || !words().has((typeof value === 'number' ? formatBytes(value) : value).toLowerCase());
  return elements.map((element) => withExamples(engine.catalog, element, isInvented));
}

function importStorage(
  graph: DotGraph,
  builder: DraftBuilder,
  next: (draft: Draft) => DraftBuilder,
): Draft | undefined {
  for (const kind of importers.toReversed()) {
    const draft = kind.importDot?.(graph, builder);
    if (draft) return importers.reduce((sofar, other) => other.completeDraft?.(sofar, next(sofar)) ?? sofar, draft);
  }
  return undefined;
}

/** The label of a graph is its title, except in an export, where it holds the notes. */
function emptyDraft({ name, label, direction, frames, nodes }: Sketch): Draft {
  const isExport = [...frames, ...nodes].some(({ classes }) => isMarkedAsSketch(classes));
  const hasNotes = label !== '' && isExport;
  const title = (hasNotes ? '' : label) || (name === '' ? 'Imported design' : `${name.slice(0, 100)} (imported)`);
  const message = hasNotes
    ? 'Notes are not imported.'
    : title.length > MAX_NAME_LENGTH && `The title was cut to ${MAX_NAME_LENGTH} characters.`;
  return {
    title: cleanText(title.slice(0, MAX_NAME_LENGTH)),
    elements: [],
    problems: message === false ? [] : [{ place: 'the label of the graph', message }],
    // An export has the direction of one style, which does not apply to the other.
    view: { direction, ...(direction === 'LR' && !isExport && { workbenchDirection: direction }) },
  };
}

function importTopology(topology: DrawnTopology, graph: DotGraph, builder: DraftBuilder): Draft {
  const state = createImportState(topology, builder);
  const context = { ...state, networks: createNetworkPlanner(state) };
  for (const kind of importers) kind.importProviders?.(context);
  for (const kind of importers) kind.importUsers?.(context);
  return finishImport(context, graph);
}
