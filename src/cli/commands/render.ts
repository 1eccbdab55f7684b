import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Design } from '#core/model/design.ts';
import { oneOf } from '#api/options.ts';
import { renderDesign, renderViews, type UncheckedViewsOptions } from '#api/renderDesign.ts';
import { findOutdated, PAGE_FORMATS } from '#figures/printFigures.ts';
import {
  choiceOption,
  listOption,
  readArguments,
  repeatedOption,
  singleArgument,
  textOption,
  UsageError,
  type Arguments,
} from '../arguments.ts';
import { EXIT, Failure, printError, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { readFont } from '../io/readFont.ts';
import { readLookOption } from '../io/readLookOption.ts';
import { isStandardOutput, refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { codeOf, reasonOf } from '../io/systemError.ts';
import { progress } from '../progress.ts';

type Format = 'dot' | 'svg' | 'png' | 'drawio';

/** File types that users expect of a diagram tool and that Quorate does not write. */
const OTHER_IMAGES = /^(?:avif|bmp|emf|eps|gif|jpe?g|pdf|ps|svgz|tiff?|webp)$/;

export const render: Command = {
  usage:
    'render FILE [--format dot|svg|png|drawio] [--graphviz] [--placed] [--width MM] [--style docs|workbench] [--look modern|kolab|FILE] [--theme light|dark] [--only NAME[,NAME]] [--view NAME|everything|overview|storage|replication|services|network|power] [--fail NAME[,NAME]] [--isolate NAME[,NAME]] [--all-views] [--page md|rst|rst-svg] [--check] [--background theme|transparent] [--title] [--legend] [--no-badges] [--embed] [--no-embed] [--scale N] [--font FILE] [-o FILE|FOLDER]',
  summary:
    'Render a diagram of a design, of one of its views or of selected elements. The format is DOT unless the output file ends in .svg, .png or .drawio, or --graphviz asks for SVG. The style is that of the view. --style docs and --graphviz choose the Graphviz style, and --look its look. --placed writes DOT with the positions and routes of the SVG; the DOT of --style workbench is always placed. --width fits the figure to a page of that width in millimeters, such as 170 for A4. --fail and --isolate draw a failure, as in simulate. --all-views writes one file for each view into a folder, as SVG by default; --page adds a Markdown or reST page that includes them, and --check writes nothing and exits with 1 if a file is stale or missing. --background, --title, --legend, --no-badges (omit finding badges) and --embed (the whole design, including fence addresses, notes and all that is hidden, so that the image can be opened again; --no-embed is the default) apply to SVG and PNG. --scale (default 2) and --font (an additional font file) apply to PNG.',
  run: async (args) => {
    const read = readArguments(args, {
      format: { type: 'string' },
      graphviz: { type: 'boolean' },
      placed: { type: 'boolean' },
      width: { type: 'string' },
      style: { type: 'string' },
      look: { type: 'string' },
      theme: { type: 'string' },
      only: { type: 'string' },
      view: { type: 'string' },
      fail: { type: 'string' },
      isolate: { type: 'string' },
      'all-views': { type: 'boolean' },
      page: { type: 'string', multiple: true },
      check: { type: 'boolean' },
      background: { type: 'string' },
      title: { type: 'boolean' },
      legend: { type: 'boolean' },
      'no-badges': { type: 'boolean' },
      embed: { type: 'boolean' },
      'no-embed': { type: 'boolean' },
      scale: { type: 'string' },
      font: { type: 'string' },
      output: { type: 'string', short: 'o' },
    });
    return read.options['all-views'] === true ? renderAll(read) : renderOne(read);
  },
};

async function renderOne(read: Arguments): Promise<number> {
  const forAll = firstGiven(read, 'page', 'check');
  if (forAll !== undefined) throw new UsageError(`--${forAll} needs --all-views.`);
  const output = textOption(read, 'output');
  const format = formatOf(read, output);
  const path = singleArgument(read, 'FILE');
  const input = await readDesignFile(path);
  const only = listOption(read, 'only');
  const options = await commonOptions(read, input.design);
  // An image may overwrite its own input file, as long as the new image still embeds the design.
  if (input.format !== format) refuseToReplaceInput([path], output, `a diagram in ${format.toUpperCase()} format`);
  if (only || options.embed !== true) refuseToReplaceInput([path], output, 'an image without an embedded design');
  if (read.options['view'] !== undefined)
    refuseToReplaceInput([path], output, 'an image whose embedded design has different layers');
  refuseToReplaceInput(
    ['font', 'look'].flatMap((option) => textOption(read, option) ?? []),
    output,
    'an image',
  );
  progress.show('Drawing the diagram');
  const diagram = await renderDesign(input.design, {
    ...options,
    format,
    view: textOption(read, 'view'),
    only,
    fail: listOption(read, 'fail'),
    isolate: listOption(read, 'isolate'),
  });
  await writeOutput(output, diagram);
  return EXIT.fine;
}

async function renderAll(read: Arguments): Promise<number> {
  const forOne = firstGiven(read, 'view', 'only', 'fail', 'isolate');
  if (forOne !== undefined)
    throw new UsageError(`--${forOne} cannot be used with --all-views. Save it in a view instead.`);
  const folder = textOption(read, 'output');
  if (folder === undefined || isStandardOutput(folder)) throw new UsageError('--all-views needs a folder: -o FOLDER.');
  const format = formatOf(read, read.options['placed'] === true ? 'view.dot' : 'view.svg');
  const pages = repeatedOption(read, 'page').flatMap((list) =>
    list.split(',').map((page) => oneOf('page', page, PAGE_FORMATS)),
  );
  const path = singleArgument(read, 'FILE');
  const { design } = await readDesignFile(path);
  progress.show('Drawing the views');
  const files = await renderViews(design, { ...(await commonOptions(read, design)), format, pages });
  const outdated = findOutdated(files, (name) => readExisting(join(folder, name)));
  if (read.options['check'] === true) {
    await writeOutput(undefined, outdated.map((file) => `${join(folder, file.path)}: ${file.problem}\n`).join(''));
    if (outdated.length > 0) printError('The figures do not match the design. Run the same command without --check.');
    return outdated.length > 0 ? EXIT.errors : EXIT.fine;
  }
  // A current file keeps its time stamp, so that a documentation build can skip it.
  const changed = files.filter((file) => outdated.some((one) => one.path === file.path));
  for (const file of changed)
    refuseToReplaceInput(
      [path, textOption(read, 'look') ?? []].flat(),
      join(folder, file.path),
      'the figure of a view',
    );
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

async function commonOptions(read: Arguments, design: Design): Promise<UncheckedViewsOptions> {
  const [embeds, omits] = [read.options['embed'] === true, read.options['no-embed'] === true];
  if (embeds && omits) throw new UsageError('--embed and --no-embed cannot be used together.');
  return {
    graphviz: read.options['graphviz'] === true || undefined,
    placed: read.options['placed'] === true,
    width: read.options['width'] === undefined ? undefined : Number(read.options['width']),
    style: textOption(read, 'style'),
    look: await readLookOption(textOption(read, 'look'), design),
    theme: textOption(read, 'theme'),
    background: textOption(read, 'background'),
    title: read.options['title'] === true,
    legend: read.options['legend'] === true,
    badges: read.options['no-badges'] !== true,
    embed: embeds,
    scale: read.options['scale'] === undefined ? undefined : Number(read.options['scale']),
    fonts: await readFont(textOption(read, 'font')),
    onLayout: (done) => progress.show('Laying out the diagram', done),
    onWarning: (message) => printError(`warning: ${message}`),
  };
}

function firstGiven(read: Arguments, ...options: readonly string[]): string | undefined {
  return options.find((option) => read.options[option] !== undefined);
}

/** @throws UsageError for a format that cannot be written, and for options that the format does not have. */
function formatOf(read: Arguments, output = ''): Format {
  const extension = extname(output).slice(1).toLowerCase();
  const isExplicit = read.options['format'] !== undefined;
  if (!isExplicit && OTHER_IMAGES.test(extension)) {
    throw new UsageError(
      `${output}: Quorate does not write ${extension.toUpperCase()} files. Use .svg, .png, .drawio or .dot.`,
    );
  }
  const isImage = !isExplicit && (extension === 'svg' || extension === 'png' || extension === 'drawio');
  const isDot = extension === 'dot' || extension === 'gv' || read.options['placed'] === true;
  const isDrawn = !isExplicit && !isDot && read.options['graphviz'] === true;
  const format = isImage ? extension : isDrawn ? 'svg' : choiceOption(read, 'format', ['dot', 'svg', 'png', 'drawio']);
  const forImages = firstGiven(read, 'background', 'title', 'legend', 'no-badges', 'embed', 'no-embed');
  const forPng = firstGiven(read, 'scale', 'font');
  if ((format === 'dot' || format === 'drawio') && forImages !== undefined) {
    throw new UsageError(`--${forImages} applies only to SVG and PNG.`);
  }
  if (format === 'dot' && firstGiven(read, 'placed', 'page', 'width') === 'width')
    throw new UsageError('--width applies to DOT only with --placed.');
  if (format !== 'png' && forPng !== undefined) throw new UsageError(`--${forPng} applies only to PNG.`);
  return format;
}
