// Does a test notice when the condition of a rule flips? In a copy of the project, one condition of every rule is changed
// at a time; those that the rule's own examples do not notice are listed. Not part of npm test, it takes minutes.
// `node scripts/mutateRules.mjs san/ nas/soft-mount` mutates only the rules whose ids begin so.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const wanted = process.argv.slice(2);
const project = join(dirname(fileURLToPath(import.meta.url)), '..');
/** The first words in the titles of a rule's incorrect and correct examples. */
const EXAMPLE_WORDS = ['reports', 'accepts'];
const EXAMPLES = `(^| )(${EXAMPLE_WORDS.join('|')}):? `;
const GUARD = /\bif \((.*)\) return \[\];|return (.*) \? \[\] : |return (.*) \? (?=\[\{)/g;
const SWAPS = {
  ' && ': ' || ',
  ' || ': ' && ',
  ' === ': ' !== ',
  ' !== ': ' === ',
  ' < ': ' <= ',
  ' <= ': ' < ',
  ' > ': ' >= ',
  ' >= ': ' > ',
};

/** All mutants of a rule: a guard negated, or one operator swapped, from where it begins to check. */
function mutantsOf(text) {
  const check = text.indexOf('  check(');
  const replace = (start, end, by) => `${text.slice(0, start)}${by}${text.slice(end)}`;
  const guards = [...text.matchAll(GUARD)].map((match) => {
    const condition = match[1] ?? match[2] ?? match[3];
    const start = match.index + match[0].indexOf(condition);
    return { start, text: replace(start, start + condition.length, `!(${condition})`) };
  });
  const swaps = Object.entries(SWAPS).flatMap(([from, to]) =>
    [...text.matchAll(new RegExp(from.replaceAll('|', '\\|'), 'g'))].map(({ index }) => ({
      start: index,
      text: replace(index, index + from.length, to),
    })),
  );
  return [...guards, ...swaps].filter(({ start }) => start > check).sort((a, b) => a.start - b.start);
}

function listRules(folder) {
  return readdirSync(join(folder, 'src/kinds'), { withFileTypes: true })
    .filter((kind) => existsSync(join(folder, 'src/kinds', kind.name, 'rules')))
    .flatMap((kind) => {
      const rules = join(folder, 'src/kinds', kind.name, 'rules');
      return readdirSync(rules, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .filter((entry) => wanted.length === 0 || wanted.some((id) => `${kind.name}/${entry.name}`.startsWith(id)))
        .map((entry) => join(rules, entry.name, 'rule.ts'));
    });
}

/**
 * Runs the tests in the folders of some rules, and returns the titles of those that passed and failed, by folder.
 * A test that hangs or crashes leaves its folder out, and maybe others.
 * @param {string} [titles] a pattern that selects tests
 */
async function runTests(copy, rules, titles = '.') {
  const report = join(copy, 'report.json');
  const folders = rules.map(({ path }) => `${relative(copy, dirname(path))}/`);
  const args = ['vitest', 'run', '--project', 'unit', ...folders, '-t', titles, '--reporter', 'json'];
  rmSync(report, { force: true });
  // In a process group of its own, so that the time limit also ends the workers.
  const run = spawn('npx', [...args, `--outputFile.json=${report}`], { cwd: copy, stdio: 'ignore', detached: true });
  const stop = () => process.kill(-Number(run.pid), 'SIGKILL');
  const timer = setTimeout(stop, 60_000 + 500 * rules.length);
  const interrupt = () => {
    stop();
    process.exit(130);
  };
  process.once('SIGINT', interrupt);
  await once(run, 'exit');
  clearTimeout(timer);
  process.off('SIGINT', interrupt);
  const { testResults } = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : { testResults: [] };
  return new Map(
    testResults.flatMap(({ name, assertionResults }) => {
      const titlesOf = (status) => assertionResults.flatMap((test) => (test.status === status ? [test.title] : []));
      const [passed, failed] = [titlesOf('passed'), titlesOf('failed')];
      return passed.length + failed.length === 0 ? [] : [[dirname(name), { passed, failed }]];
    }),
  );
}

/** Fails unless each rule passes its examples as it is, and the pattern selects both incorrect and correct ones. */
async function checkExamples(copy, rules) {
  const results = await runTests(copy, rules, EXAMPLES);
  for (const { path } of rules) {
    const { passed = [], failed = [] } = results.get(dirname(path)) ?? {};
    const missing = EXAMPLE_WORDS.filter((word) => !passed.some((title) => title.startsWith(word)));
    if (failed.length > 0) throw new Error(`${relative(copy, path)} fails without a mutation: ${failed.join('; ')}`);
    if (missing.length > 0) throw new Error(`No test of ${relative(copy, path)} begins with "${missing[0]}".`);
  }
}

/** Applies the mutants together, one for each rule, and returns those that the tests of their rule do not notice. */
async function survivorsOf(copy, mutated, titles) {
  if (mutated.length === 0) return [];
  for (const { path, mutant } of mutated) writeFileSync(path, mutant.text);
  const results = await runTests(copy, mutated, titles);
  for (const { path, text } of mutated) writeFileSync(path, text);
  const survivors = mutated.filter(({ path }) => results.get(dirname(path))?.failed.length === 0);
  // A mutant that hangs or crashes is noticed. Halving finds it among those without a result.
  const open = mutated.length === 1 ? [] : mutated.filter(({ path }) => !results.has(dirname(path)));
  for (const half of [open.slice(0, open.length / 2), open.slice(open.length / 2)])
    survivors.push(...(await survivorsOf(copy, half, titles)));
  return survivors;
}

const copy = mkdtempSync(join(tmpdir(), 'rules-'));
try {
  for (const part of ['src', 'tests', 'scripts', 'package.json', 'vitest.config.ts']) {
    cpSync(join(project, part), join(copy, part), { recursive: true });
  }
  symlinkSync(join(project, 'node_modules'), join(copy, 'node_modules'));
  const rules = listRules(copy).map((path) => ({ path, text: readFileSync(path, 'utf8') }));
  if (rules.length === 0) throw new Error(`No rule id begins with ${wanted.join(' or ')}.`);
  await checkExamples(copy, rules);
  const mutants = rules.map(({ path, text }) => ({ path, text, list: mutantsOf(text) }));
  const rounds = Math.max(...mutants.map(({ list }) => list.length));
  let unnoticed = 0;
  for (let round = 0; round < rounds; round += 1) {
    const mutated = mutants.flatMap(({ path, text, list }) =>
      list[round] ? [{ path, text, mutant: list[round] }] : [],
    );
    // The other tests, such as that of the fixes, ask all rules. So they run with as few mutants as possible.
    for (const { path, text, mutant } of await survivorsOf(copy, await survivorsOf(copy, mutated, EXAMPLES))) {
      const line = text.slice(0, mutant.start).split('\n').length;
      console.log(`${relative(copy, path)}:${line} ${mutant.text.split('\n')[line - 1].trim()}`);
      unnoticed += 1;
    }
  }
  const count = mutants.reduce((sum, { list }) => sum + list.length, 0);
  console.log(`${count} mutants of ${rules.length} rules, ${unnoticed} unnoticed.`);
  process.exitCode = unnoticed > 0 ? 1 : 0;
} finally {
  rmSync(copy, { recursive: true, force: true });
}
