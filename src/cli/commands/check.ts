import { isAbsolute, relative, resolve, sep } from 'node:path';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import type { FindingsReport } from '#core/rules/findingsReport.ts';
import type { Finding } from '#core/rules/rule.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { engine } from '#engine/engine.ts';
import { findingsAsJson, findingsAsSarif, findingsAsText, plainFindings } from '#formats/findings/printFindings.ts';
import { encodeLike } from '#platform/decodeFile.ts';
import { choiceOption, readArguments, textOption, UsageError, type Arguments } from '../arguments.ts';
import { EXIT, Failure, printError, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { isSameFile, requireDesignFileName, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { streams } from '../streams.ts';

interface Options {
  readonly format: 'text' | 'json' | 'sarif';
  readonly isFix: boolean;
  readonly isDryRun: boolean;
  readonly output: string | undefined;
  readonly hasSeveralFiles: boolean;
}

interface CheckedFile extends FindingsReport {
  /** Whether the file has errors as it is on disk now: after a fix, but not after a dry run. */
  readonly hasErrors: boolean;
}

const findingsOf = (design: Design): readonly Finding[] => engine.analyze(design).findings;

export const check: Command = {
  usage: 'check FILE… [--format text|json|sarif] [--fix [--dry-run] [-o FILE]]',
  summary:
    'Check one or more designs and report each finding with its remedy. --fix applies the safe fixes. With --dry-run, it writes nothing and reports the findings that would remain.',
  run: async (args) => {
    const read = readArguments(args, {
      format: { type: 'string' },
      fix: { type: 'boolean' },
      'dry-run': { type: 'boolean' },
      output: { type: 'string', short: 'o' },
    });
    const options = optionsOf(read);
    const paths = [...new Set(read.words)];
    const checked: CheckedFile[] = [];
    const failures: string[] = [];
    for (const path of paths) {
      try {
        checked.push(await checkFile(path, options));
      } catch (error) {
        if (!(error instanceof Failure)) throw error;
        error.lines.forEach(printError);
        failures.push(...error.lines);
      }
    }
    if (checked.length > 0) await writeOutput(undefined, printReport(checked, failures, options));
    if (checked.length < paths.length) return EXIT.usageError;
    return checked.some(({ hasErrors }) => hasErrors) ? EXIT.errors : EXIT.fine;
  },
};

function optionsOf(read: Arguments): Options {
  const format = choiceOption(read, 'format', ['text', 'json', 'sarif']);
  const [isFix, isDryRun] = [read.options['fix'] === true, read.options['dry-run'] === true];
  const output = textOption(read, 'output');
  const hasSeveralFiles = read.words.length > 1;
  if (read.words.length === 0) throw new UsageError('FILE is missing.');
  if (isDryRun && !isFix) throw new UsageError('--dry-run requires --fix.');
  if (output !== undefined && !isFix)
    throw new UsageError('-o specifies the file for the fixed design and requires --fix.');
  if (output !== undefined && hasSeveralFiles) throw new UsageError('-o takes a single FILE.');
  if (isFix && (output === undefined ? !isDryRun && read.words.includes('-') : output === '-')) {
    throw new UsageError('Findings are written to standard output. Use -o to specify a file for the fixed design.');
  }
  return { format, isFix, isDryRun, output, hasSeveralFiles };
}

async function checkFile(path: string, options: Options): Promise<CheckedFile> {
  const input = await readDesignFile(path);
  progress.show(`${options.isFix ? 'Fixing' : 'Checking'} ${path}`);
  const result = (fileName: string, design: Design, text: string | undefined): CheckedFile => ({
    fileName,
    rules: engine.rules,
    design,
    text,
    findings: findingsOf(design),
    hasErrors: findingsOf(options.isDryRun ? input.design : design).some(isBlocking),
  });
  const original = input.format === 'json' ? input.file.text : undefined;
  if (!options.isFix) return result(path, input.design, original);

  // Findings of severity "info" are advice, so they are not fixed automatically.
  const { design, done, withheld } = engine.applySafeFixes(input.design, {
    newId: sequentialIds(input.design.elements),
    wants: ({ severity }) => severity !== 'info',
  });
  const target = options.output ?? path;
  const isInPlace = options.output === undefined || isSameFile(path, target);
  // A separate output file is written even without a fix, because the next step of a script expects it.
  const isWritten = !options.isDryRun && (done.length > 0 || !isInPlace);
  if (isWritten && isInPlace && input.format !== 'json') {
    throw new Failure(`${path}: refusing to replace an image with the fixed design. Specify a design file with -o.`);
  }
  if (!isInPlace) requireDesignFileName(target);
  const text = printDesign(design);
  if (isWritten) await writeOutput(target, isInPlace ? encodeLike(input.file, text) : text);

  progress.clear();
  const verb = options.isDryRun ? 'would fix' : 'fixed';
  const lines = done.map(({ ruleId, fix }) => `${verb} ${ruleId}: ${fix.label}.`);
  const skipped = withheld.map(
    ({ finding, harm }) => `skipped ${finding.ruleId}: ${finding.fix.label}. It would add a problem. ${harm[0]}`,
  );
  for (const line of [...(lines.length > 0 ? lines : ['No safe fixes are available.']), ...skipped]) {
    streams().stderr.write(`${`${options.hasSeveralFiles ? `${path}: ` : ''}${line}`.replace(/\p{Cc}+/gu, ' ')}\n`);
  }
  return result(target, design, isWritten ? text : original);
}

function printReport(
  files: readonly CheckedFile[],
  failures: readonly string[],
  { format, isDryRun, hasSeveralFiles }: Options,
): string {
  if (format === 'sarif')
    return findingsAsSarif(
      files.map((file) => ({ ...file, fileName: sarifPath(file.fileName) })),
      failures,
    );
  if (format === 'text') {
    const print = ({ findings, fileName }: CheckedFile): string =>
      (hasSeveralFiles && findings.length > 0 ? `== ${fileName.replace(/\p{Cc}+/gu, ' ')}\n` : '') +
      findingsAsText(findings, { fileName: isDryRun ? `${fileName} (after fixes)` : fileName });
    return files.map(print).join('\n');
  }
  if (!hasSeveralFiles) return findingsAsJson(files.flatMap(({ findings }) => findings));
  const entries = files.flatMap(({ findings, fileName }) =>
    plainFindings(findings.filter(({ waived }) => waived === undefined)).map((finding) => ({
      ...finding,
      file: fileName,
    })),
  );
  return `${JSON.stringify(entries, null, 2)}\n`;
}

/** Code scanning matches paths against the repository, so a file below the working directory is named relative to it. */
function sarifPath(path: string): string {
  const below = relative('.', resolve(path));
  const isOutside = below.split(sep)[0] === '..' || isAbsolute(below);
  return (isOutside ? path : below).replaceAll(sep, '/');
}
