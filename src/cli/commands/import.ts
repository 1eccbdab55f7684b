import { TARGET_OS, type Design, type TargetOs } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { mistakesIn } from '#engine/importConfig.ts';
import { importDot } from '#engine/importDot.ts';
import { keptValuesOf } from '#engine/keptValues.ts';
import collectScript from '../../import/config/collect.sh?raw';
import { MARK_LABELS, summarizeLines } from '#import/config/summarizeLines.ts';
import type { Draft } from '#import/draft.ts';
import type { GraphSource } from '#import/findGraphs.ts';
import { importGraphs, parseGraphs } from '#import/importGraphs.ts';
import { readInput } from '#import/readInput.ts';
import { areConfigFiles, type GivenFile } from '#platform/decodeConfigFiles.ts';
import { readDot } from '#platform/layout/readDot.ts';
import { readHostFile } from '#platform/readHostFile.ts';
import { choiceOption, integerOption, readArguments, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { importGivenFiles, readGivenFiles } from '../io/givenFiles.ts';
import { importHostList } from '../io/importHostList.ts';
import { decodeText, formatProblem, unreadableFileError } from '../io/input.ts';
import { refuseToReplaceInput, requireDesignFileName, writeOutput } from '../io/output.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';

export const importFiles: Command = {
  usage:
    'import PATH… [--target-os OS] [--lines] [--graph N] [--column TITLE=TARGET]… [--skip-rows ROWS] [--keep-rows ROWS] [-o FILE] | --collect-script',
  summary:
    'Convert configuration files, folders or ZIP archives into one design: DRBD, drbd-reactor, Pacemaker, Corosync, GlusterFS, fstab, exports, multipath and lsblk. Or convert a list of hosts, as CSV or .xlsx: --column changes what a column holds, as in "Mgmt=Fence address" or "Owner=Ignore", or gives it a unit, as in "Disk size=GB". --skip-rows leaves out rows, as in 4,7-9, and --keep-rows imports rows that were not taken for servers. Or convert DOT graphs, including graphs embedded in reST, Markdown or plain text. What is not recognized as storage becomes boxes, frames and arrows. Lists what was assumed or skipped, the secrets that were removed, and the free-text values that were kept. --target-os sets the OS, if the files do not specify it. --lines also prints each line of the files as used, prose or left out. --graph imports only the Nth graph of a file. For an SVG or PNG image exported by Quorate, extract the embedded design. --collect-script prints a read-only script that collects the configuration on a host.',
  run: async (args) => {
    const read = readArguments(args, {
      graph: { type: 'string' },
      'target-os': { type: 'string' },
      lines: { type: 'boolean' },
      column: { type: 'string', multiple: true },
      'keep-rows': { type: 'string' },
      'skip-rows': { type: 'string' },
      'collect-script': { type: 'boolean' },
      output: { type: 'string', short: 'o' },
    });
    const output = textOption(read, 'output');
    if (read.options['collect-script'] === true) {
      if (read.words.length > 0) throw new UsageError('--collect-script takes no PATH.');
      await writeOutput(output, collectScript);
      return EXIT.fine;
    }
    if (read.words.length === 0) throw new UsageError('PATH is missing.');
    const number = integerOption(read, 'graph');
    if (number !== undefined && read.words.length > 1) throw new UsageError('--graph takes a single FILE.');
    const targetOs =
      read.options['target-os'] === undefined
        ? undefined
        : choiceOption(read, 'target-os', Object.keys(TARGET_OS) as [TargetOs, ...TargetOs[]]);
    refuseToReplaceInput(read.words, output, 'the imported design');
    requireDesignFileName(output);
    const files = await readGivenFiles(read.words);
    const [only] = files.length === 1 ? files.filter(({ isFound }) => !isFound) : [];
    const hosts = only && (await readHostFile(only.bytes, engine.load));
    if (!hosts && (read.options['column'] ?? read.options['skip-rows'] ?? read.options['keep-rows']) !== undefined)
      throw new UsageError('--column, --skip-rows and --keep-rows apply only to a single list of hosts.');
    const isConfig = !hosts && areConfigFiles(files, engine.load);
    if ((isConfig || hosts) && number !== undefined) throw new UsageError('--graph applies only to DOT graphs.');
    if (!isConfig && !hosts && targetOs !== undefined)
      throw new UsageError('--target-os applies only to configuration files and lists of hosts.');
    const withLines = read.options['lines'] === true;
    if (!isConfig && withLines) throw new UsageError('--lines applies only to configuration files.');
    if (hosts) {
      if (!hosts.ok) throw unreadableFileError(only.name, [{ place: '', message: hosts.error }]);
      const empty = { ...engine.newDesign('Hosts'), ...(targetOs && { targetOs }) };
      await writeOutput(output, printDesign(importHostList(empty, only.name, hosts.value, read)));
      return EXIT.fine;
    }
    await writeOutput(
      output,
      printDesign(isConfig ? importConfiguration(files, targetOs, withLines) : await importDesign(files, number)),
    );
    return EXIT.fine;
  },
};

function importConfiguration(files: readonly GivenFile[], targetOs: TargetOs | undefined, withLines: boolean): Design {
  const { design, secrets, remarks, skipped, lines } = importGivenFiles(files, targetOs);
  for (const { file, line, mark, text, reason } of withLines ? lines : []) {
    const marked = `${MARK_LABELS[mark].padEnd(8)} | ${text}`;
    printError(
      formatProblem('', {
        place: `${file}:${line}`,
        message: mark === 'left-out' ? `${marked}  <- ${reason}` : marked,
      }),
    );
  }
  for (const { place, message } of skipped) printError(`${place}: skipped. ${message}`);
  for (const problem of [...secrets, ...remarks, ...mistakesIn(design)]) printError(formatProblem('', problem));
  const kept = keptValuesOf(design);
  if (kept.length > 0)
    printError('These free-text values were kept. Check them for secrets before you share the design:');
  for (const { place, elementName, text } of kept)
    printError(formatProblem('', { place, message: `Kept in ${elementName}: ${text}` }));
  printError(`${summarizeLines(lines)}${withLines ? '' : ' Add --lines to see each line.'}`);
  printError('Run "quorate check" on the design for all findings and for the values that are still unknown.');
  return design;
}

async function importDesign(files: readonly GivenFile[], number: number | undefined): Promise<Design> {
  const importer = { importDot, newId: sequentialIds() };
  let draft: Draft | undefined;
  for (const { name: path, bytes } of files) {
    const file = decodeText(path, bytes);
    const input = readInput(file.text, engine.load);
    if (!input.ok) throw unreadableFileError(path, input.error);
    if (input.value.format === 'hosts')
      throw unreadableFileError(path, [{ place: '', message: 'this is a list of hosts. Import it on its own.' }]);
    if (input.value.format === 'json' || input.value.format === 'svg') {
      const isImage = input.value.format === 'svg' || file.encoding === 'png';
      if (isImage && files.length === 1 && number === undefined) return input.value.design;
      const message = isImage
        ? 'this image contains a complete design. Import it on its own, without --graph.'
        : 'this file is already a Quorate design and does not need to be imported.';
      throw unreadableFileError(path, [{ place: '', message }]);
    }
    const graphs = await parseGraphs(select(input.value.format === 'dot' ? input.value.graphs : [], number), readDot);
    const imported = importGraphs(graphs, importer, draft);
    if (!imported.ok) throw unreadableFileError(path, imported.error);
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
