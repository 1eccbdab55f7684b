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
import { defineCommand, EXIT, Failure, printError, type Command } from '../command.ts';
import { readDesignFile } from '../io/input.ts';
import { isSameFile, isStandardOutput, printJson, requireDesignFileName, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { streams } from '../streams.ts';
import { choice, flag, text, UsageError, type Values } from '../options.ts';

const OPTIONS = {
  format: choice(['text', 'json', 'sarif'], 'Set the format (default: text).'),
  fix: flag('Apply the safe fixes to the file.'),
  'dry-run': flag('Write nothing and report what would remain, with the exit code of the unchanged file.'),
  output: text('FILE', 'Write the fixed design here, even if nothing is fixed.'),
};

type Options = Values<typeof OPTIONS> & { readonly hasSeveralFiles: boolean };

interface CheckedFile extends FindingsReport {
  /** Whether the file has errors as it is on disk now: after a fix, but not after a dry run. */
  readonly hasErrors: boolean;
}

const findingsOf = (design: Design): readonly Finding[] => engine.analyze(design).findings;

export const check: Command = defineCommand({
  operands: ['FILE…'],
  summary: 'Report each finding with its remedy.',
  options: OPTIONS,
  only: { 'with --fix': ['dry-run', 'output'], 'to a single FILE': ['output'] },
  run: async (values, words, refuseUnless) => {
    const options = { ...values, hasSeveralFiles: words.length > 1 };
    const { fix, output, 'dry-run': isDryRun } = values;
    refuseUnless({ 'with --fix': fix === true, 'to a single FILE': words.length === 1 });
    if (fix && (output === undefined ? !isDryRun && words.includes('-') : isStandardOutput(output)))
      throw new UsageError('Findings are written to standard output. Use -o to specify a file for the fixed design.');
    const paths = [...new Set(words)];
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
});

async function checkFile(path: string, options: Options): Promise<CheckedFile> {
  const input = await readDesignFile(path);
  progress.show(`${options.fix ? 'Fixing' : 'Checking'} ${path}`);
  const result = (fileName: string, design: Design, source: string | undefined): CheckedFile => ({
    fileName,
    rules: engine.rules,
    design,
    text: source,
    findings: findingsOf(design),
    hasErrors: findingsOf(options['dry-run'] ? input.design : design).some(isBlocking),
  });
  const original = input.format === 'json' ? input.file.text : undefined;
  if (!options.fix) return result(path, input.design, original);

  // Findings of severity "info" are advice, so they are not fixed automatically.
  const { design, done, withheld } = engine.applySafeFixes(input.design, {
    newId: sequentialIds(input.design.elements),
    wants: ({ severity }) => severity !== 'info',
  });
  const target = options.output ?? path;
  const isInPlace = options.output === undefined || isSameFile(path, target);
  // A separate output file is written even without a fix, because the next step of a script expects it.
  const isWritten = !options['dry-run'] && (done.length > 0 || !isInPlace);
  if (isWritten && isInPlace && input.format !== 'json') {
    throw new Failure(`${path}: refusing to replace an image with the fixed design. Specify a design file with -o.`);
  }
  if (!isInPlace) requireDesignFileName(target);
  const fixed = printDesign(design);
  if (isWritten) await writeOutput(target, isInPlace ? encodeLike(input.file, fixed) : fixed);

  progress.clear();
  const verb = options['dry-run'] ? 'would fix' : 'fixed';
  const lines = done.map(({ ruleId, fix }) => `${verb} ${ruleId}: ${fix.label}.`);
  const skipped = withheld.map(
    ({ finding, harm }) => `skipped ${finding.ruleId}: ${finding.fix.label}. It would add a problem. ${harm[0]}`,
  );
  for (const line of [...(lines.length > 0 ? lines : ['No safe fixes are available.']), ...skipped]) {
    streams().stderr.write(`${`${options.hasSeveralFiles ? `${path}: ` : ''}${line}`.replace(/\p{Cc}+/gu, ' ')}\n`);
  }
  return result(target, design, isWritten ? fixed : original);
}

function printReport(
  files: readonly CheckedFile[],
  failures: readonly string[],
  { format = 'text', 'dry-run': isDryRun, hasSeveralFiles }: Options,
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
  return printJson(entries);
}

/** Code scanning matches paths against the repository, so a file below the working directory is named relative to it. */
function sarifPath(path: string): string {
  const below = relative('.', resolve(path));
  const isOutside = below.split(sep)[0] === '..' || isAbsolute(below);
  return (isOutside ? path : below).replaceAll(sep, '/');
}
