import { patchViews, withPatch, type ViewPatch } from '#core/edits/patchView.ts';
import { PAGE_WIDTHS, type Design, type View } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { STYLES, viewName, viewsOf, viewStem } from '#core/model/views.ts';
import { succeed, type Result } from '#core/result.ts';
import { printDiagramDot } from '#diagram/dot/printDiagramDot.ts';
import { embedDesignInPng } from '#diagram/image/extractDesignFromPng.ts';
import { withPrintSize } from '#diagram/image/pngSize.ts';
import { printDrawio, printImage, printPlacedDot, type ImageExtras } from '#diagram/image/printImage.ts';
import { layersHiddenIn, PRESET_NAMES } from '#diagram/model/layerPresets.ts';
import { misfitOf } from '#diagram/model/page.ts';
import { withHiddenLayers } from '#diagram/model/setLayers.ts';
import type { DiagramAppearance, DrawingStyle } from '#diagram/model/theme.ts';
import { engine } from '#engine/engine.ts';
import { figureOf, type Figure } from '#figures/figure.ts';
import { layOutFigure, type LayOut } from '#figures/layOutFigure.ts';
import { PAGE_FORMATS, printFigures, type FigureFile } from '#figures/printFigures.ts';
import { drawDot } from '#platform/layout/graphviz.ts';
import { layoutDiagram } from '#platform/layout/layoutDiagram.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { QuorateError } from './errors.ts';
import { elementsNamed, invalidOption, oneOf } from './options.ts';
import { rasterize } from './rasterize.ts';
import { withLook } from './readLook.ts';
import { scenarioOf } from './scenarioOf.ts';
import type { RenderOptions, RenderViewsOptions } from './types.ts';

type OnLayout = (done: number) => void;
export type DrawOptions = RenderOptions & RenderViewsOptions & { readonly onLayout?: OnLayout };

const FORMATS = ['svg', 'dot', 'png', 'drawio'] as const;
type Format = (typeof FORMATS)[number];

/** Draws a design as DOT, SVG, PNG or draw.io. An image embeds the design only on request, and never if it is limited to some elements. */
export async function renderDesign(source: Design, options: DrawOptions): Promise<string | Uint8Array> {
  const format = formatOf(options);
  const named = findView(source, options.view);
  const design = withLook(named ? source : withPreset(source, options.view), options);
  const view = withPatch(named ?? design.view, pageOf(options));
  const only = options.only && elementsNamed(design, 'only', options.only).flatMap((all) => all.map(({ id }) => id));
  const figure = figureOf(engine, design, view, {
    style: styleOf(options),
    events: (options.fail ?? options.isolate) === undefined ? undefined : scenarioOf(design, options),
    only,
    hasBadges: isEnabled('badges', options.badges, true),
  });
  if (options.only && figure.scope === 'nothing') {
    throw invalidOption('only', `the diagram does not show ${options.only.join(', ') || 'any of these elements'}.`);
  }
  const embedsDesign = isEnabled('embed', options.embed, false);
  if (embedsDesign && only) throw invalidOption('embed', 'an image of only some elements cannot embed the design.');
  return valueOf(await printFigure(figure, format, options, embedsDesign ? printEmbedded(design) : undefined));
}

/** Draws every view of a design, and writes the pages that include them. */
export async function renderViews(source: Design, options: DrawOptions): Promise<FigureFile[]> {
  const design = withLook(source, options);
  const { pages = [] } = options;
  if (!Array.isArray(pages)) throw invalidOption('pages', 'expected an array of page formats.');
  const metadata = isEnabled('embed', options.embed, false) ? printEmbedded(design) : undefined;
  const warned = new Set<string>();
  const files = await printFigures(
    engine,
    patchViews(design, () => pageOf(options)),
    {
      formats: [formatOf(options)],
      pages: pages.map((page) => oneOf('pages', page, PAGE_FORMATS)),
      style: styleOf(options),
      hasBadges: isEnabled('badges', options.badges, true),
      print: (figure, format) => {
        const onWarning = (message: string): void => {
          const text = `view “${viewName(figure.view)}”: ${message}`;
          if (!warned.has(text)) options.onWarning?.(text);
          warned.add(text);
        };
        return printFigure(figure, format, { ...options, onWarning }, metadata);
      },
    },
  );
  return valueOf(files);
}

function printEmbedded(design: Design): string {
  return printDesign(withoutSecrets(design, engine.catalog));
}

/** `metadata` is the design to embed in an SVG or PNG. */
export async function printFigure(
  figure: Figure,
  format: Format | 'placed.dot',
  options: DrawOptions,
  metadata: string | undefined,
): Promise<Result<string | Uint8Array, string>> {
  const { style } = figure;
  const look: DiagramAppearance = { style, theme: oneOf('theme', options.theme, ['light', 'dark']) };
  const extras: ImageExtras = {
    background: oneOf('background', options.background, ['theme', 'transparent']),
    hasTitle: options.title === true,
    hasLegend: options.legend === true,
  };
  const warn = ({ warnings }: Figure): void => warnings.forEach((warning) => options.onWarning?.(warning));
  if (format === 'dot' && style === 'docs' && options.placed !== true) {
    warn(figure);
    return succeed(printDiagramDot(figure.diagram, look.theme));
  }
  const laidOut = await layOutFigure(figure, layOutInThread(options.onLayout), look.theme);
  if (!laidOut.ok) return laidOut;
  warn(laidOut.value);
  const { layout, diagram } = laidOut.value;
  if (format === 'dot' || format === 'placed.dot') return succeed(printPlacedDot(layout, diagram, look));
  if (format === 'drawio') return succeed(printDrawio(layout, diagram, look));
  const image = printImage(layout, diagram, look, extras);
  const misfit = misfitOf(image, diagram.placement.pageWidth);
  if (misfit === 'too tall') options.onWarning?.('With readable text, the figure is taller than its page.');
  if (misfit === 'too small') {
    options.onWarning?.(
      `At a width of ${diagram.placement.pageWidth} mm, the smallest text has only ${image.textSize.toFixed(1)} pt.`,
    );
  }
  if (format === 'svg') return succeed(metadata === undefined ? image.text : image.withDesign(metadata));
  const png = withPrintSize(await rasterize(image, options), image);
  return succeed(metadata === undefined ? png : embedDesignInPng(png, metadata));
}

export function layOutInThread(onLayout?: OnLayout): LayOut {
  return { arrange: (diagram) => layoutDiagram(diagram, onLayout), drawDot };
}

export function valueOf<T>(drawn: Result<T, string>): T {
  if (!drawn.ok) throw new QuorateError('cannot-generate', [{ place: '', message: drawn.error }]);
  return drawn.value;
}

/** Other types than booleans are refused: `embed: 'false'` must not disclose the design. */
function isEnabled(option: string, value: unknown, byDefault: boolean): boolean {
  if (value !== undefined && typeof value !== 'boolean') throw invalidOption(option, 'expected true or false.');
  return value ?? byDefault;
}

function formatOf(options: DrawOptions): Format {
  const isPlaced = isEnabled('placed', options.placed, false);
  const format = oneOf('format', options.format ?? (isPlaced ? 'dot' : undefined), FORMATS);
  if (isPlaced && format !== 'dot') throw invalidOption('placed', 'applies only to DOT.');
  return format;
}

export function pageOf({ width }: DrawOptions): ViewPatch {
  const { least, most } = PAGE_WIDTHS;
  if (width === undefined) return {};
  if (typeof width === 'number' && width >= least && width <= most) return { pageWidth: width };
  throw invalidOption('width', `expected a number of millimeters from ${least} to ${most}.`);
}

/** Undefined leaves the choice to the view. */
function styleOf({ style }: DrawOptions): DrawingStyle | undefined {
  return style === undefined ? undefined : oneOf('style', style, STYLES);
}

/** The view with this name or file name. It takes precedence over a preset. */
export function findView(design: Design, name: unknown): View | undefined {
  return viewsOf(design).find((view) => typeof name === 'string' && viewStem(viewName(view)) === viewStem(name));
}

/** Gives the first view the layers of a preset. */
function withPreset(design: Design, name: string | undefined): Design {
  if (name === undefined) return design;
  const preset = PRESET_NAMES.find((one) => one === name);
  if (preset === undefined) {
    const views = design.views ? viewsOf(design).map((view) => JSON.stringify(viewName(view))) : [];
    throw invalidOption(
      'view',
      `expected one of ${[...views, ...PRESET_NAMES].join(', ')}, not ${JSON.stringify(name)}.`,
    );
  }
  return withHiddenLayers(
    design,
    layersHiddenIn(
      preset,
      engine.kinds.flatMap((kind) => kind.layers),
    ),
  );
}
