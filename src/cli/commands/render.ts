import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Design } from '#core/model/design.ts';
import { lookChoiceOf } from '#core/model/look.ts';
import { styleOf, STYLES, viewsOf } from '#core/model/views.ts';
import { PRESET_NAMES } from '#diagram/model/layerPresets.ts';
import { findView, renderDesign, renderViews, type DrawOptions } from '#api/renderDesign.ts';
import { findOutdated, PAGE_FORMATS } from '#figures/printFigures.ts';
import { defineCommand, EXIT, Failure, printError, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { readFont } from '../io/readFont.ts';
import { readLookOption } from '../io/readLookOption.ts';
import { isStandardOutput, refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { codeOf, reasonOf } from '../io/systemError.ts';
import { progress } from '../progress.ts';
import { choice, choices, flag, list, number, text, UsageError, type Values } from '../options.ts';
import { FAIL, FONT, ISOLATE, LOOK, OUTPUT } from '../sharedOptions.ts';

const FORMATS = ['dot', 'svg', 'png', 'drawio'] as const;
type Format = (typeof FORMATS)[number];

/** File types that users expect of a diagram tool and that Quorate does not write. */
const OTHER_IMAGES = /^(?:avif|bmp|emf|eps|gif|jpe?g|pdf|ps|svgz|tiff?|webp)$/;

const OPTIONS = {
  format: choice(
    FORMATS,
    'Set the format (default: the extension of -o, else svg with --all-views or --graphviz, else dot).',
  ),
  style: choice(STYLES, 'Replace the style of the view; docs is the Graphviz style.'),
  graphviz: flag('Use --style docs.'),
  placed: flag('Write DOT with the positions and routes of the SVG, as Workbench always does.'),
  width: number('MM', 'Fit the figure to this page width, such as 170 for A4.'),
  look: LOOK,
  theme: choice(['light', 'dark'], 'Set the colors (default: light).'),
  view: text(['NAME', ...PRESET_NAMES].join('|'), 'Draw this view, or else this preset of layers.'),
  only: list('NAME,…', 'Draw only these elements.'),
  fail: FAIL,
  isolate: ISOLATE,
  'all-views': flag('Write each view into the folder that -o names.'),
  page: choices(PAGE_FORMATS, 'Add a Markdown or reST page that includes the figures.'),
  check: flag('Write nothing, and exit with 1 if a file is stale or missing.'),
  background: choice(['theme', 'transparent'], 'Set the background (default: theme).'),
  title: flag('Add the title.'),
  legend: flag('Add a legend.'),
  'no-badges': flag('Omit the finding badges of Workbench.'),
  embed: flag(
    'Embed the whole design, with fence addresses, notes and all that is hidden, so that the image can be opened again.',
  ),
  scale: number('N', 'Multiply the size in pixels (default: 2).'),
  font: FONT,
  output: OUTPUT,
};

type Given = Values<typeof OPTIONS>;

export const render: Command = defineCommand({
  operands: ['FILE'],
  summary: 'Draw a diagram.',
  options: OPTIONS,
  only: {
    'with --all-views': ['page', 'check'],
    'without --all-views': ['view', 'only', 'fail', 'isolate'],
    'without --style workbench': ['graphviz'],
    'to DOT': ['placed'],
    'to PNG': ['scale', 'font'],
    'to SVG and PNG': ['background', 'title', 'legend', 'no-badges', 'embed'],
    'without --only': ['embed'],
    'to SVG, PNG and the Workbench style': ['width'],
    'to the Graphviz style, unless it names a file': ['look'],
  },
  run: async (given, [path], refuseUnless) => {
    const { output, view, format = defaultFormat(given), 'all-views': isAll = false } = given;
    const { design, format: inputFormat } = await readDesignFile(path);
    const style = given.graphviz ? 'docs' : given.style;
    const look = await readLookOption(given.look, design);
    const views = isAll ? viewsOf(design) : [findView(design, view) ?? design.view];
    const styles = views.map((one) => style ?? styleOf(design, one) ?? 'docs');
    const hasImages = format === 'svg' || format === 'png' || (given.page ?? []).some((page) => page !== 'rst');
    // Workbench shows only what a custom look changes, so replacing such a look has an effect too.
    const hasCustomLook = typeof look === 'object' || typeof lookChoiceOf(design) === 'object';
    refuseUnless({
      'with --all-views': isAll,
      'without --all-views': !isAll,
      'without --style workbench': given.style !== 'workbench',
      'to DOT': format === 'dot',
      'to PNG': format === 'png',
      'to SVG and PNG': hasImages,
      'without --only': !given.only,
      'to SVG, PNG and the Workbench style': hasImages || styles.includes('workbench'),
      'to the Graphviz style, unless it names a file': styles.includes('docs') || hasCustomLook,
    });
    const options: DrawOptions = {
      ...given,
      format,
      style,
      look,
      badges: !given['no-badges'],
      fonts: await readFont(given.font),
      onLayout: (done) => progress.show('Laying out the diagram', done),
      onWarning: (message) => printError(`warning: ${message}`),
    };
    if (isAll) return renderAll(path, design, given, options);
    // A preset changes the layers of the embedded design.
    const keepsDesign = inputFormat === format && given.embed && view === undefined;
    if (!keepsDesign) refuseToReplaceInput([path], output, 'a diagram that does not embed the same design');
    refuseToReplaceInput([given.font ?? [], given.look ?? []].flat(), output, 'an image');
    progress.show('Drawing the diagram');
    await writeOutput(output, await renderDesign(design, options));
    return EXIT.fine;
  },
});

async function renderAll(path: string, design: Design, given: Given, options: DrawOptions): Promise<number> {
  const folder = given.output;
  if (folder === undefined || isStandardOutput(folder)) throw new UsageError('--all-views needs a folder: -o FOLDER.');
  progress.show('Drawing the views');
  const files = await renderViews(design, { ...options, pages: given.page });
  const outdated = findOutdated(files, (name) => readExisting(join(folder, name)));
  if (given.check) {
    await writeOutput(undefined, outdated.map((file) => `${join(folder, file.path)}: ${file.problem}\n`).join(''));
    if (outdated.length > 0) printError('The figures do not match the design. Run the same command without --check.');
    return outdated.length > 0 ? EXIT.errors : EXIT.fine;
  }
  // A current file keeps its time stamp, so that a documentation build can skip it.
  const changed = files.filter((file) => outdated.some((one) => one.path === file.path));
  for (const file of changed)
    refuseToReplaceInput([path, given.look ?? []].flat(), join(folder, file.path), 'the figure of a view');
  for (const file of changed) await writeOutput(join(folder, file.path), file.content);
  return EXIT.fine;
}

/** The content of a file, or undefined if it does not exist. */
function readExisting(path: string): Uint8Array | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw new Failure(`${path}: ${reasonOf(error)}`);
  }
}

/** @throws UsageError for the extension of a format that cannot be written. */
function defaultFormat({ output = '', placed, graphviz, 'all-views': isAll }: Given): Format {
  const extension = isAll ? '' : extname(output).slice(1).toLowerCase();
  if (OTHER_IMAGES.test(extension)) {
    throw new UsageError(
      `${output}: Quorate does not write ${extension.toUpperCase()} files. Use .svg, .png, .drawio or .dot.`,
    );
  }
  const isImage = (isAll ?? graphviz) && !placed && extension !== 'gv';
  return FORMATS.find((format) => format === extension) ?? (isImage ? 'svg' : 'dot');
}
