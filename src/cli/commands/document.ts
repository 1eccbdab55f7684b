import { basename, dirname, extname, join } from 'node:path';
import { writeDocument } from '#api/writeDocument.ts';
import type { Design } from '#core/model/design.ts';
import { MAX_OPTIONS, SECTION_IDS, sectionsOf } from '#core/model/documentSettings.ts';
import { printHardwareCsv } from '#document/printHardwareCsv.ts';
import { engine } from '#engine/engine.ts';
import { DOCUMENT_FORMATS } from '#formats/printers/printDocument.ts';
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { readDesignOrConfig } from '../io/givenFiles.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { readFont } from '../io/readFont.ts';
import { readLookOption } from '../io/readLookOption.ts';
import { refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { choice, choices, flag, required, text, UsageError } from '../options.ts';
import { FONT, LOOK, REPAIRED } from '../sharedOptions.ts';

export const document: Command = defineCommand({
  operands: ['FILE…'],
  summary: 'Write the design document for a customer.',
  details: 'It describes the first design, and compares up to three more. The options replace its stored settings.',
  options: {
    output: required(
      text(
        'NAME.docx|.html|.md|.rst|.csv',
        'Write this file: Markdown and reST with their figures beside it, CSV with only what to buy.',
      ),
    ),
    customer: text('TEXT', 'Name the customer.'),
    author: text('TEXT', 'Name the author.'),
    revision: text('TEXT', 'State the revision.'),
    date: text('YYYY-MM-DD', 'State the date (default: today).'),
    paper: choice(['a4', 'letter'], 'Set the paper size.'),
    look: LOOK,
    sections: choices(SECTION_IDS, 'Print only these sections.'),
    appendix: flag('Add the appendix.'),
    repaired: REPAIRED,
    since: text('FILE', 'Add the changes since an earlier design or configuration.'),
    font: FONT,
  },
  only: {
    'to .docx': ['font'],
    'without .csv': [
      'customer',
      'author',
      'revision',
      'date',
      'paper',
      'look',
      'sections',
      'appendix',
      'repaired',
      'since',
    ],
  },
  run: async (values, [path, ...others], refuseUnless) => {
    const { output, look, sections, appendix, repaired, since, font, ...settings } = values;
    if (others.length > MAX_OPTIONS) throw new UsageError(`Expected at most ${MAX_OPTIONS + 1} designs.`);
    const extension = extname(output).toLowerCase();
    refuseUnless({ 'to .docx': extension === '.docx', 'without .csv': extension !== '.csv' });
    if (extension === '.csv') {
      if (others.length > 0) throw new UsageError('A CSV file lists what to buy for a single FILE.');
      refuseToReplaceInput([path], output, 'a list');
      await writeOutput(output, printHardwareCsv(engine, await readSimulatedDesign(path)));
      return EXIT.fine;
    }
    const format = DOCUMENT_FORMATS.find((one) => `.${one}` === extension);
    if (!format) {
      const pdf = /\.pdf$/i.test(output) ? ' For a PDF, print the HTML file or export the Word file.' : '';
      throw new UsageError(`Expected -o with a name that ends in .docx, .html, .md, .rst or .csv.${pdf}`);
    }
    const design = await readSimulatedDesign(path, repaired);
    const alternatives: Design[] = [];
    for (const other of others) alternatives.push(await readSimulatedDesign(other, repaired));
    const files = await writeDocument(design, {
      ...settings,
      format,
      alternatives,
      look: await readLookOption(look, design),
      name: basename(output, extname(output)),
      sections: appendix ? [...new Set([...(sections ?? sectionsOf(design.document)), 'appendix' as const])] : sections,
      since: since === undefined ? undefined : await readDesignOrConfig(since),
      fonts: await readFont(font),
      onWarning: (message) => printError(`warning: ${message}`),
      onProgress: (task, done) => progress.show(task, done),
    });
    const targets = files.map((file, at) => ({ ...file, path: at === 0 ? output : join(dirname(output), file.path) }));
    for (const target of targets)
      refuseToReplaceInput([path, others, since ?? [], font ?? [], look ?? []].flat(), target.path, 'a document');
    for (const target of targets) await writeOutput(target.path, target.content);
    return EXIT.fine;
  },
});
