import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { printDiagramDot } from '#diagram/dot/printDiagramDot.ts';
import { embedDesignInPng } from '#diagram/image/extractDesignFromPng.ts';
import { printDrawio, printImage, type ImageExtras, type SvgImage } from '#diagram/image/printImage.ts';
import type { Layout } from '#diagram/layout/layout.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { layersHiddenIn, PRESET_NAMES } from '#diagram/model/layerPresets.ts';
import { withHiddenLayers } from '#diagram/model/setLayers.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import { withoutFindings } from '#diagram/model/withoutFindings.ts';
import { engine } from '#engine/engine.ts';
import { layoutDiagram } from '#platform/layout/layoutDiagram.ts';
import { QuorateError } from './errors.ts';
import { elementsNamed, invalidOption, oneOf } from './options.ts';
import { rasterize } from './rasterize.ts';
import type { RenderOptions } from './types.ts';

/** Render options as a caller gives them: the choices are still to be validated. */
export type UncheckedRenderOptions = Omit<RenderOptions, Choice> &
  Partial<Readonly<Record<Choice, string | undefined>>> & { readonly onLayout?: OnLayout };
type OnLayout = (done: number) => void;
type Choice = 'format' | 'style' | 'theme' | 'view' | 'background';

/** Draws a design as DOT, SVG, PNG or draw.io. A partial image does not embed the design, so it reveals only what it shows. */
export async function renderDesign(source: Design, options: UncheckedRenderOptions): Promise<string | Uint8Array> {
  const format = oneOf('format', options.format, ['svg', 'dot', 'png', 'drawio']);
  const look: DiagramAppearance = {
    style: oneOf('style', options.style, format === 'drawio' ? ['workbench', 'docs'] : ['docs', 'workbench']),
    theme: oneOf('theme', options.theme, ['light', 'dark']),
  };
  const extras: ImageExtras = {
    background: oneOf('background', options.background, ['theme', 'transparent']),
    hasTitle: options.title === true,
    hasLegend: options.legend === true,
  };
  const design = withView(source, options.view);
  const hasBadges = isEnabled('badges', options.badges);
  const embedsDesign = isEnabled('embed', options.embed) && options.only === undefined;
  const drawn = diagramOf(design, options.only);
  const diagram = hasBadges ? drawn : withoutFindings(drawn);
  if (format === 'dot') return printDiagramDot(diagram, look);
  if (format === 'drawio') return printDrawio(await layoutOf(diagram, look, options.onLayout), diagram, look);
  const metadata = embedsDesign ? printDesign(design) : undefined;
  if (format === 'svg') {
    return (await drawSvg(diagram, look, metadata === undefined ? extras : { ...extras, metadata }, options.onLayout))
      .text;
  }
  const png = await rasterize(await drawSvg(diagram, look, extras, options.onLayout), options);
  return metadata === undefined ? png : embedDesignInPng(png, metadata);
}

/** Lays out a diagram and draws it. */
export async function drawSvg(
  diagram: Diagram,
  look: DiagramAppearance,
  extras: ImageExtras,
  onLayout?: OnLayout,
): Promise<SvgImage> {
  return printImage(await layoutOf(diagram, look, onLayout), diagram, look, extras);
}

async function layoutOf(diagram: Diagram, { style }: DiagramAppearance, onLayout?: OnLayout): Promise<Layout> {
  const layout = await layoutDiagram(diagram, style, onLayout);
  if (!layout.ok) throw new QuorateError('cannot-generate', [{ place: '', message: layout.error }]);
  return layout.value;
}

/** An option that is on by default. Other types are refused: `embed: 'false'` must not disclose the design. */
function isEnabled(option: string, value: unknown): boolean {
  if (value !== undefined && typeof value !== 'boolean') throw invalidOption(option, 'expected true or false.');
  return value !== false;
}

function withView(design: Design, view: string | undefined): Design {
  if (view === undefined) return design;
  const layers = engine.kinds.flatMap((kind) => kind.layers);
  return withHiddenLayers(design, layersHiddenIn(oneOf('view', view, PRESET_NAMES), layers));
}

function diagramOf(design: Design, only: readonly string[] | undefined): Diagram {
  const analysis = engine.analyze(design);
  if (only === undefined) return engine.draw(analysis);
  const ids = elementsNamed(design, 'only', only).flatMap((elements) => elements.map(({ id }) => id));
  const part = engine.drawPart(analysis, ids);
  if (!part) throw invalidOption('only', `the diagram does not show ${only.join(', ') || 'any of these elements'}.`);
  return part;
}
