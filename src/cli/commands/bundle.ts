import { bundleDesign } from '#api/bundleDesign.ts';
import { zipBundle } from '#bundle/zipBundle.ts';
import { formatExampleCount, type ExampleValue } from '#core/model/exampleValue.ts';
import { slugOf } from '#core/model/slug.ts';
import { engine } from '#engine/editorEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { defineCommand, EXIT, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { isStandardOutput, refuseToReplaceInput, writeFolder, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { streams } from '../streams.ts';
import { required, text } from '../options.ts';

export const bundle: Command = defineCommand({
  operands: ['FILE'],
  summary: 'Generate the configuration for all hosts, unless the design has errors.',
  options: { output: required(text('FOLDER|FILE.zip', 'Write a folder or a ZIP archive; "-" prints the archive.')) },
  run: async ({ output }, [path]) => {
    const { design } = await readDesignFile(path);
    refuseToReplaceInput([path], output, 'a bundle');
    const entries = await bundleDesign(design, ({ doing, done }) => progress.show(doing, done));
    if (isStandardOutput(output) || /\.zip$/i.test(output)) {
      progress.show('Compressing');
      await writeOutput(output, zipBundle(slugOf(design.title), entries));
    } else await writeFolder(output, entries);
    reportExamples(listExamples(engine, design));
    return EXIT.fine;
  },
});

function reportExamples(examples: readonly ExampleValue[]): void {
  if (examples.length === 0) return;
  const lines = examples.map(({ owner, label, value }) => `  ${owner}, ${label}: ${value}`.replace(/\p{Cc}+/gu, ' '));
  progress.clear();
  streams().stderr.write(
    `The bundle has ${formatExampleCount(examples)}. Check them before you deploy:\n${lines.join('\n')}\n`,
  );
}
