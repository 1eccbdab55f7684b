import { lookChoiceOf } from '#core/model/look.ts';
import { declareClaims } from '#core/claims/claim.ts';
import { putElements, removeElements, type Edit } from '#core/edits/edit.ts';
import { markInvented } from '#core/edits/valueOrigins.ts';
import { PALETTE_SECTIONS, type PaletteItem } from '#core/edits/verdict.ts';
import { memoize, memoizeRecent } from '#core/lazy.ts';
import {
  emptyDesign,
  FIXED_VIEW,
  PAGE_WIDTHS,
  waiverKey,
  type Design,
  type TargetOs,
  type View,
} from '#core/model/design.ts';
import type { ElementCatalog, ElementId } from '#core/model/element.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { loadDesign } from '#core/model/loadDesign.ts';
import type { Nesting } from '#core/model/nesting.ts';
import { settingsOf, styleFields, viewAt } from '#core/model/views.ts';
import type { Result } from '#core/result.ts';
import { NO_FINDINGS, type Finding } from '#core/rules/rule.ts';
import type { StorageLayers } from '#core/storage/offer.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { layersHiddenIn } from '#diagram/model/layerPresets.ts';
import type { SectionedDiagram } from '#diagram/model/sections.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Draft } from '#import/draft.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import { createBuilder } from '#templates/builder.ts';
import type { Template } from '#templates/template.ts';
import { createAnalyzer, type Analysis, type Analyze } from './analysis.ts';
import { createClipboard, type Clipboard } from '#clipboard/clipboard.ts';
import type { Part } from '#clipboard/part.ts';
import { readPart } from '#clipboard/partText.ts';
import { createGestures, type Gestures } from './createGestures.ts';
import { markUncertain, uncertainStatements } from './findUncertain.ts';
import { describeEdit, type EditEffects, type Request } from './describeEdit.ts';
import { describeStateChanges } from './describeStateChanges.ts';
import { describeTopology, type DescriptionSection } from './describeTopology.ts';
import { docsViewOf, indexesOf } from './docsView.ts';
import { drawDiagram } from './drawDiagram.ts';
import { createDrawer } from './drawSections.ts';
import { createNesting } from './createNesting.ts';
import { reveal } from './reveal.ts';
import { revealEdit, type EditPlace } from './revealEdit.ts';

export type { Analysis };

/**
 * The entry point to loading, editing, simulating and drawing a design. It is assembled from the kinds, and shared by the app, the CLI and
 * the tests. `addRules` adds the checks.
 */
export interface EditorEngine extends Clipboard, Omit<Gestures, 'settle' | 'fitCopies'> {
  readonly kinds: readonly Kind[];
  readonly layers: StorageLayers;
  readonly templates: readonly Template[];
  readonly palette: readonly PaletteItem[];
  newDesign(title: string): Design;
  startFrom(template: Template): Design;
  fromTemplate(templateId: string): Design | undefined;
  load(text: string): Result<Design, LoadProblem[]>;
  /** Parses clipboard text. */
  readPart(text: string): Result<Part, readonly LoadProblem[]>;
  readonly analyze: Analyze;
  /** The whole diagram of an analysis with the settings of a view, by default the first. Recently used arguments give the same object. */
  draw(analysis: Analysis, findings: readonly Finding[], view?: View): Diagram;
  /** Like `draw`, but without findings, and in sections that are reused across edits. A given view's selection applies. */
  drawSections(analysis: Analysis, view?: View): SectionedDiagram;
  /** Draws a thumbnail, which shows no findings. */
  drawThumbnail(design: Design): Diagram;
  /** Unhides the layers that contain these elements, in the view at a position. A default of the docs style is overridden only if that style is given. */
  reveal(design: Design, ids: readonly ElementId[], style?: DrawingStyle, at?: number): Design;
  /** Changes a view of `after` so that it shows what an edit has added or connected, with its lines. Incidental details stay hidden. */
  revealEdit(before: Design, after: Design, place: EditPlace): Design;
  /** The layers that a style omits in the view at a position: those that the author hid, and those that the style hides by default. */
  hiddenLayers(design: Design, style: DrawingStyle, at?: number): readonly string[];
  /** Describes the design and its simulated state in sentences. */
  describeState(analysis: Analysis, view?: View): readonly DescriptionSection[];
  openDraft(draft: Draft): Design;
  /** Deletes elements and what depends on them, without follow-up changes. A user's deletion is `removeVerdict`. */
  remove(design: Design, ids: readonly ElementId[]): Design;
  /** What an edit has added, deleted and replaced besides what was requested. */
  readonly describeEdit: (before: Design, after: Design, request: Request) => EditEffects;
  /** Sets the target OS, along with the settings that depend on what it includes. */
  setTargetOs(targetOs: TargetOs): Edit;
  /** The containment tree of the design's boxes. The same design gives the same object. */
  nesting(design: Design): Nesting;
}

/** Assembles the engine. Kinds earlier in the list are asked first. */
export function createEngine(kinds: readonly Kind[], templates: readonly Template[]): EditorEngine {
  const catalog: ElementCatalog = new Map(kinds.flatMap((kind) => kind.elements).map((type) => [type.type, type]));
  declareClaims(
    catalog,
    kinds.flatMap((kind) => kind.claims ?? []),
  );
  const layers: StorageLayers = Object.assign({}, ...kinds.map((kind) => kind.storage)) as StorageLayers;
  const isStorage = (type: string): boolean => Object.hasOwn(layers, type);
  const versions = Object.fromEntries(kinds.map((kind) => [kind.id, kind.version]));
  const behaviors = kinds.flatMap(({ id, simulation }) => (simulation ? [{ kindId: id, simulation }] : []));
  const analyze = createAnalyzer({ kinds, catalog, layers, behaviors, describeChanges: describeStateChanges });
  const nesting = createNesting(analyze);
  const drawer = createDrawer(kinds);
  // Each undo step has an analysis, and its diagram would double its size.
  const diagrams = memoizeRecent((analysis: Analysis) =>
    memoize((view: View) => memoize((findings: readonly Finding[]) => drawer.draw(analysis, findings, view))),
  );
  const draw: EditorEngine['draw'] = (analysis, findings, view = analysis.design.view) =>
    diagrams(analysis)(view)(findings);
  const { settle, fitCopies, ...gestures } = createGestures({ kinds, catalog, isStorage, analyze, nesting });
  const startFrom = (template: Template): Design => fillTemplate(engine, template);

  const engine: EditorEngine = {
    kinds,
    layers,
    templates,
    palette: PALETTE_SECTIONS.flatMap((section) =>
      kinds.flatMap((kind) => kind.edits.palette.filter((item) => item.section === section)),
    ),
    newDesign: (title) => emptyDesign(title, versions),
    startFrom,
    fromTemplate: (templateId) => {
      const template = templates.find((candidate) => candidate.id === templateId);
      return template && startFrom(template);
    },
    load: (text) => loadDesign(text, { catalog, kinds, isStorage }),
    readPart: (text) => readPart(text, { catalog, kinds, isStorage }),
    ...createClipboard({ catalog, isStorage, nesting, fitCopies, settle, dropVerdict: gestures.dropVerdict }),
    ...gestures,
    analyze,
    draw,
    drawSections: (analysis, view = settingsOf(analysis.design.view)) => drawer.drawSections(analysis, view),
    drawThumbnail: (design) => drawDiagram(kinds, analyze(design).view, design, []),
    reveal: (design, ids, style = 'workbench', at = 0) => reveal(kinds, analyze(design), ids, { style, at, drawer }),
    revealEdit: (before, after, place) => revealEdit(engine, drawer, [before, after], place),
    hiddenLayers: (design, style, at = 0) => {
      const view = viewAt(design, at);
      return (style === 'docs' ? docsViewOf(kinds, view, indexesOf(analyze(design)), lookChoiceOf(design)) : view)
        .hiddenLayers;
    },
    describeState: (analysis, view) => {
      const describe = (one: Analysis): readonly DescriptionSection[] =>
        describeTopology(kinds, one, draw(one, NO_FINDINGS, view));
      const uncertain = uncertainStatements(analysis, (one) => describe(one).flatMap(({ sentences }) => sentences));
      return markUncertain(describe(analysis), uncertain);
    },
    openDraft: (draft) => {
      const { look: _, ...empty } = emptyDesign(draft.title, versions);
      return putElements(
        {
          ...empty,
          ...(draft.look && { look: draft.look }),
          view: draft.view ? { ...FIXED_VIEW, ...draft.view } : empty.view,
        },
        draft.elements,
      );
    },
    remove: (design, ids) => removeElements(catalog, design, ids),
    describeEdit: (before, after, request) => describeEdit(analyze(before).index, analyze(after).index, request),
    setTargetOs: (targetOs) =>
      settle((design) => {
        if (!design.imported) return { ...design, targetOs };
        const { targetOsUnknown: _, ...imported } = design.imported;
        return { ...design, targetOs, imported };
      }),
    nesting,
  };
  return engine;
}

function fillTemplate(engine: EditorEngine, template: Template): Design {
  const empty = engine.newDesign(template.title);
  let count = 0;
  const builder = createBuilder(engine, empty, (type) => `${type}-${(count += 1)}`);
  template.build(builder);
  const waivers = (template.waivers ?? []).map(
    (waiver) => [waiverKey(waiver.ruleId, waiver.elementId), waiver] as const,
  );
  const settings = { ...FIXED_VIEW, pageWidth: PAGE_WIDTHS.page, ...template.view };
  // One of several views is in Workbench unless it specifies Graphviz. The views of a layer preset need the details of the cards.
  const view = { ...settings, ...(template.views && styleFields('docs')) };
  const layers = engine.kinds.flatMap((kind) => kind.layers);
  const views = template.views?.map(({ preset, ...own }) => ({
    ...(preset ? { ...settings, hiddenLayers: layersHiddenIn(preset, layers) } : view),
    ...own,
  }));
  const marked = markInvented(engine.catalog, empty, builder.design, 'mark');
  return { ...marked, view, ...(views && { views }), waivers: Object.fromEntries(waivers) };
}
