import { basename, dirname, extname, join } from 'node:path';
import { writeDocument } from '#api/writeDocument.ts';
import type { Design } from '#core/model/design.ts';
import { MAX_OPTIONS, sectionsOf } from '#core/model/documentSettings.ts';
import { printHardwareCsv } from '#document/printHardwareCsv.ts';
import { engine } from '#engine/engine.ts';
import { DOCUMENT_FORMATS } from '#formats/printers/printDocument.ts';
import { listOption, readArguments, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { readFont } from '../io/readFont.ts';
import { readLookOption } from '../io/readLookOption.ts';
import { refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

export const document: Command = {
  usage:
    'document FILE… -o NAME.docx|.html|.md|.rst|.csv [--customer TEXT] [--author TEXT] [--revision TEXT] [--date YYYY-MM-DD] [--paper a4|letter] [--look modern|kolab|FILE] [--sections LIST] [--appendix] [--repaired] [--since FILE] [--font FILE]',
  summary:
    'Write the design document for a customer. It describes the first design, and compares up to three further ones with it. The figures of Markdown and reST are written beside it. A CSV file has only the list of what to buy. The options replace the settings in the design. --sections chooses from summary, design, failures, requirements, risks and appendix. --since adds what has changed since an earlier design. --repaired starts without the faults that an imported status shows.',
  run: async (args) => {
    const text = { type: 'string' } as const;
    const read = readArguments(args, {
      customer: text,
      author: text,
      revision: text,
      date: text,
      paper: text,
      look: text,
      sections: text,
      appendix: { type: 'boolean' },
      repaired: { type: 'boolean' },
      since: text,
      font: text,
      output: { type: 'string', short: 'o' },
    });
    const [path, ...others] = read.words;
    if (path === undefined) throw new UsageError('FILE is missing.');
    if (others.length > MAX_OPTIONS) throw new UsageError(`Expected at most ${MAX_OPTIONS + 1} designs.`);
    const [output = '', since, font, look] = ['output', 'since', 'font', 'look'].map((option) =>
      textOption(read, option),
    );
    if (extname(output).toLowerCase() === '.csv') {
      if (others.length > 0) throw new UsageError('A CSV file lists what to buy for a single FILE.');
      refuseToReplaceInput([path], output, 'a list');
      await writeOutput(output, printHardwareCsv(engine, await readSimulatedDesign(path, read)));
      return EXIT.fine;
    }
    const format = DOCUMENT_FORMATS.find((one) => `.${one}` === extname(output).toLowerCase());
    if (!format) {
      const pdf = /\.pdf$/i.test(output) ? ' For a PDF, print the HTML file or export the Word file.' : '';
      throw new UsageError(`Expected -o with a name that ends in .docx, .html, .md, .rst or .csv.${pdf}`);
    }
    const design = await readSimulatedDesign(path, read);
    const alternatives: Design[] = [];
    for (const other of others) alternatives.push(await readSimulatedDesign(other, read));
    const sections = listOption(read, 'sections');
    const files = await writeDocument(design, {
      ...Object.fromEntries(
        ['customer', 'author', 'revision', 'date', 'paper'].map((option) => [option, textOption(read, option)]),
      ),
      format,
      alternatives,
      look: await readLookOption(look, design),
      name: basename(output, extname(output)),
      sections:
        read.options['appendix'] === true
          ? [...new Set([...(sections ?? sectionsOf(design.document)), 'appendix'])]
          : sections,
      since: since === undefined ? undefined : await readDesignOrConfig(since),
      fonts: await readFont(font),
      onWarning: (message) => printError(`warning: ${message}`),
      onProgress: (task, done) => progress.show(task, done),
    });
    const targets = files.map((file, at) => ({ ...file, path: at === 0 ? output : join(dirname(output), file.path) }));
    for (const target of targets)
      refuseToReplaceInput([read.words, since ?? [], font ?? [], look ?? []].flat(), target.path, 'a document');
    for (const target of targets) await writeOutput(target.path, target.content);
    return EXIT.fine;
  },
};
