import type { Design } from '../../core/model/design.ts';
import { printDesign } from '../../core/model/printDesign.ts';
import { engine } from '../../engine/engine.ts';
import { importDot } from '../../engine/importDot.ts';
import type { Draft } from '../../import/draft.ts';
import type { GraphSource } from '../../import/findGraphs.ts';
import { importGraphs, parseGraphs } from '../../import/importGraphs.ts';
import { readInput } from '../../import/readInput.ts';
import { readDot } from '../../platform/layout/readDot.ts';
import { integerOption, readArguments, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { formatProblem, readFileText, unreadable } from '../io/input.ts';
import { refuseToReplaceInput, requireDesignFileName, writeOutput } from '../io/output.ts';
import { sequentialIds } from '../sequentialIds.ts';

export const importFiles: Command = {
  name: 'import',
  usage: 'import FILE… [--graph N] [-o FILE]',
  summary:
    'Convert DOT graphs, including graphs embedded in reST, Markdown or plain text, into one design, and list what was assumed or skipped. --graph imports only the Nth graph of a file. For an SVG or PNG image exported by Quorate, extract the embedded design.',
  run: async (args) => {
    const read = readArguments(args, { graph: { type: 'string' }, output: { type: 'string', short: 'o' } });
    if (read.words.length === 0) throw new UsageError('FILE is missing.');
    const number = integerOption(read, 'graph');
    if (number !== undefined && read.words.length > 1) throw new UsageError('--graph takes a single FILE.');
    const output = textOption(read, 'output');
    refuseToReplaceInput(read.words, output, 'the imported design');
    requireDesignFileName(output);
    const design = await importDesign(read.words, number);
    await writeOutput(output, printDesign(design));
    return EXIT.fine;
  },
};

async function importDesign(paths: readonly string[], number: number | undefined): Promise<Design> {
  const importer = { importDot, newId: sequentialIds() };
  let draft: Draft | undefined;
  for (const path of paths) {
    const file = await readFileText(path);
    const input = readInput(file.text, engine.load);
    if (!input.ok) throw unreadable(path, input.error);
    if (input.value.format !== 'dot') {
      const isImage = input.value.format === 'svg' || file.encoding === 'png';
      if (isImage && paths.length === 1 && number === undefined) return input.value.design;
      const message = isImage
        ? 'this image contains a complete design. Import it on its own, without --graph.'
        : 'this file is already a Quorate design and does not need to be imported.';
      throw unreadable(path, [{ place: '', message }]);
    }
    const graphs = await parseGraphs(select(input.value.graphs, number), readDot);
    const imported = importGraphs(graphs, importer, draft);
    if (!imported.ok) throw unreadable(path, imported.error);
    draft = imported.value;
    for (const problem of draft.problems) printError(formatProblem(path, problem));
    if (graphs.length > 1) {
      const list = graphs.map(({ label, graph }) => (graph.ok ? `${label} "${graph.value.name}"` : label)).join(', ');
      const message = `the file has ${graphs.length} graphs: ${list}. They are merged into one design. Use --graph N to import only one.`;
      printError(formatProblem(path, { place: '', message }));
    }
  }
  return draft ? engine.openDraft(draft) : engine.newDesign('');
}

function select(graphs: readonly GraphSource[], number: number | undefined): readonly GraphSource[] {
  if (number === undefined) return graphs;
  const graph = graphs[number - 1];
  if (!graph)
    throw new UsageError(`--graph: expected a number from 1 to ${graphs.length}, the number of graphs in the file.`);
  return [graph];
}
