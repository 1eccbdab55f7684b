import { shellCommand } from '#formats/shell.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { RunbookStep } from './deployment.ts';
import { singleLine } from './singleLine.ts';
import { LINE_WIDTH, wrapShell } from './wrapShell.ts';

type Step = Pick<RunbookStep, 'title' | 'done' | 'destroys' | 'run' | 'check' | 'elementIds'>;

/** A step that ends the script if it fails. library/steps.sh has the functions that it calls. */
export function printStep(step: Step, hosts: readonly string[]): readonly ConfigLine[] {
  const { done, check } = step;
  if (done === undefined) {
    const body = bodyOf(step);
    return isSimple(body)
      ? plainBlock(step, hosts, `apply ${body}`)
      : linesFor(step, `${opening(step, hosts)} && apply; then\n${indent(body)}\nfi`);
  }
  const work = workOf(step);
  const unless = `if ${grouped(done)} &>/dev/null; then skip;`;
  const short = `${unless} else apply ${work}; fi`;
  const lines = [
    isSimple(work) && fits(indent(short)) ? short : `${unless} elif apply; then\n${indent(work)}\nfi`,
    ...(check === undefined ? [] : [`is_dry_run || ${grouped(check)} || fail_step`]),
  ];
  return plainBlock(step, hosts, lines.join('\n'));
}

/** A step after whose failure the script continues. Bash ignores `set -e` inside a condition, so the status is read afterward. */
export function printCheck(step: Step, hosts: readonly string[]): readonly ConfigLine[] {
  const body = bodyOf(step);
  if (isSimple(body)) return plainBlock(step, hosts, `check ${body}`);
  return linesFor(step, `${opening(step, hosts)} && check; then (\n  set -e\n${indent(body)}\n); noted $?; fi`);
}

/** A step whose commands report by themselves what they would do in a dry run. */
export function printPreviewingStep(step: Step, hosts: readonly string[]): readonly ConfigLine[] {
  return plainBlock(step, hosts, step.run);
}

function opening({ title }: Step, hosts: readonly string[]): string {
  return `if ${shellCommand('step', singleLine(title), ...hosts)}`;
}

function plainBlock(step: Step, hosts: readonly string[], body: string): readonly ConfigLine[] {
  const head = `${opening(step, hosts)}; then`;
  const short = `${head} ${body}; fi`;
  return linesFor(step, isSimple(body) && fits(short) ? short : `${head}\n${indent(body)}\nfi`);
}

function linesFor({ elementIds }: Step, code: string): readonly ConfigLine[] {
  return linesOf(`\n${wrapShell(code)}`, ...elementIds);
}

function fits(line: string): boolean {
  return line.length <= LINE_WIDTH && !line.includes('\n');
}

/** True for one command without redirections, whose arguments can be expanded without an effect. */
function isSimple(code: string): boolean {
  return /^[a-z][\w.-]*(?: (?:[\w/.,:=+@% -]|\\'|'[^'\n]*'|"[\w$/.-]*")*)?$/.test(code);
}

function workOf({ destroys, run }: Step): string {
  return destroys ? `${shellCommand('confirm', destroys.name, singleLine(destroys.what))}\n${run}` : run;
}

function bodyOf(step: Step): string {
  const { done, check } = step;
  const work = workOf(step);
  const unless = (test: string): string => {
    const head = `if ${grouped(test)} &>/dev/null; then skip; else`;
    return isSimple(work) && fits(indent(`${head} ${work}; fi`))
      ? `${head} ${work}; fi`
      : `${head}\n${indent(work)}\nfi`;
  };
  return [
    done === undefined ? work : unless(done),
    ...(check === undefined ? [] : [`${grouped(check)} || fail_step`]),
  ].join('\n');
}

/** Shell code as a single command, so that a redirection or an operator applies to all of it. */
function grouped(code: string): string {
  if (code.includes('\n')) return `{\n${indent(code)}\n}`;
  return /[|&;<>(]/.test(code) ? `{ ${code}; }` : code;
}

function indent(text: string): string {
  // Only a newline ends a shell line. Other line terminators can occur in quoted names and must be preserved.
  return text.replace(/(^|\n)(?=[^\n])/g, '$1  ');
}
