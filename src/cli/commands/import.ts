import type { Design, TargetOs } from '#core/model/design.ts';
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
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { importGivenFiles, readGivenFiles } from '../io/givenFiles.ts';
import { importHostList } from '../io/importHostList.ts';
import { decodeText, formatProblem, unreadableFileError } from '../io/input.ts';
import { refuseToReplaceInput, requireDesignFileName, writeOutput } from '../io/output.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { flag, list, number, repeated, UsageError } from '../options.ts';
import { OS, OUTPUT } from '../sharedOptions.ts';

export const importFiles: Command = defineCommand({
  operands: ['[PATH…]'],
  summary: 'Convert configuration, a host list (CSV, .xlsx), DOT graphs or an image with an embedded design.',
  details:
    'Configuration is files, folders or ZIP archives of DRBD, drbd-reactor, Pacemaker, Corosync, GlusterFS, fstab, exports, multipath and lsblk. Graphs can be inside reST, Markdown or text; what is not storage becomes boxes, frames and arrows. Assumptions, skipped input, removed secrets and kept free text are reported.',
  options: {
    'target-os': OS,
    lines: flag('Also print each line as used, prose or left out.'),
    graph: number('N', 'Import only the Nth graph.', { isWhole: true }),
    column: repeated(
      'TITLE=TARGET',
      'Give a column a meaning or a unit: "Mgmt=Fence address", "Owner=Ignore", "Disk size=GB".',
    ),
    'skip-rows': list('ROWS', 'Leave out rows, as in 4,7-9.'),
    'keep-rows': list('ROWS', 'Import rows that were not taken for servers.'),
    'collect-script': flag('Print a read-only script that collects the configuration on a host.'),
    output: OUTPUT,
  },
  only: {
    'without PATH': ['collect-script'],
    'to configuration': ['lines'],
    'to configuration and host lists': ['target-os'],
    'to a single host list': ['column', 'skip-rows', 'keep-rows'],
    'to a single file with DOT graphs': ['graph'],
  },
  run: async ({ 'target-os': targetOs, lines = false, graph, output, ...values }, paths, refuseUnless) => {
    if (paths.length === 0 && !values['collect-script']) throw new UsageError('PATH is missing.');
    refuseToReplaceInput(paths, output, 'the imported design');
    requireDesignFileName(output);
    const files = await readGivenFiles(paths);
    const [only] = files.length === 1 ? files.filter(({ isFound }) => !isFound) : [];
    const hosts = only && (await readHostFile(only.bytes, engine.load));
    const isConfig = !hosts && areConfigFiles(files);
    refuseUnless({
      'without PATH': paths.length === 0,
      'to configuration': isConfig,
      'to configuration and host lists': isConfig || hosts !== undefined,
      'to a single host list': hosts !== undefined,
      'to a single file with DOT graphs': only !== undefined && !hosts && !isConfig,
    });
    if (paths.length === 0) await writeOutput(output, collectScript);
    else if (hosts) {
      if (!hosts.ok) throw unreadableFileError(only.name, [{ place: '', message: hosts.error }]);
      const empty = { ...engine.newDesign('Hosts'), ...(targetOs && { targetOs }) };
      await writeOutput(output, printDesign(importHostList(empty, only.name, hosts.value, values)));
    } else if (isConfig) await writeOutput(output, printDesign(importConfiguration(files, targetOs, lines)));
    else await writeOutput(output, printDesign(await importDesign(files, graph)));
    return EXIT.fine;
  },
});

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

async function importDesign(files: readonly GivenFile[], position: number | undefined): Promise<Design> {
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
      if (isImage && files.length === 1 && position === undefined) return input.value.design;
      const message = isImage
        ? 'this image contains a complete design. Import it on its own, without --graph.'
        : 'this file is already a Quorate design and does not need to be imported.';
      throw unreadableFileError(path, [{ place: '', message }]);
    }
    const graphs = await parseGraphs(select(input.value.format === 'dot' ? input.value.graphs : [], position), readDot);
    const imported = importGraphs(graphs, importer, draft);
    if (!imported.ok) throw unreadableFileError(path, imported.error);
    draft = imported.value;
    for (const problem of draft.problems) printError(formatProblem(path, problem));
    if (graphs.length > 1) {
      const labels = graphs.map(({ label, graph }) => (graph.ok ? `${label} "${graph.value.name}"` : label)).join(', ');
      const message = `the file has ${graphs.length} graphs: ${labels}. They are merged into one design. Use --graph N to import only one.`;
      printError(formatProblem(path, { place: '', message }));
    }
  }
  return draft ? engine.openDraft(draft) : engine.newDesign('');
}

function select(graphs: readonly GraphSource[], position: number | undefined): readonly GraphSource[] {
  if (position === undefined) return graphs;
  const graph = graphs[position - 1];
  if (!graph)
    throw new UsageError(`--graph: expected a number from 1 to ${graphs.length}, the number of graphs in the file.`);
  return [graph];
}
