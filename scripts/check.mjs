// npm run check: format, types, lint, unused code, imports and forbidden words, two checks at a time.
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { installDependencies } from './install.mjs';
import { project, runTool } from './run.mjs';

const SKIPPED = new Set(['.git', 'node_modules', 'dist', 'test-results', 'playwright-report', '.cache']);
const TEXT = /\.(ts|tsx|mjs|js|json|md|css|html|svg|dot|gv|xml|res|conf|cfg|sh|txt|yml|yaml)$/;

/** Words that nothing in the project may hold, with the reason. */
const FORBIDDEN = [
  [/\b(TODO|FIXME|XXX)\b/, 'unfinished work belongs into an issue'],
  [/(?<![\w.$}>-])\/(work|root|home\/\w+)\//, 'a path of somebody’s machine'],
  [/https?:\/\/[\w.-]*(registry|artifactory|nexus)[\w.-]*/, 'a package registry of somebody’s machine'],
  [/^(<{7}|>{7}) /m, 'an unfinished merge'],
];

async function listFiles(folder) {
  const entries = await readdir(folder, { withFileTypes: true });
  const lists = entries
    .filter((entry) => !SKIPPED.has(entry.name))
    .map((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? listFiles(path) : [path];
    });
  return (await Promise.all(lists)).flat();
}

function checkImports() {
  // Imported here, because its parser is missing until the dependencies are installed.
  return import('./checkImports.mjs').then(({ importProblems, readImports }) => {
    const imports = readImports(project);
    const problems = importProblems(imports);
    return { code: problems.length > 0 ? 1 : 0, output: problems.join('\n'), summary: `${imports.length} imports` };
  });
}

async function checkWords() {
  const self = join('scripts', 'check.mjs');
  const files = (await listFiles(project)).map((file) => relative(project, file)).filter((file) => TEXT.test(file));
  const problems = [];
  for (const file of files.filter((name) => name !== self)) {
    const text = await readFile(join(project, file), 'utf8');
    for (const [pattern, reason] of FORBIDDEN) {
      const found = pattern.exec(text);
      if (!found) continue;
      const line = text.slice(0, found.index).split('\n').length;
      problems.push(`${file.split(sep).join('/')}:${line}: "${found[0].trim()}": ${reason}`);
    }
  }
  return { code: problems.length > 0 ? 1 : 0, output: problems.join('\n'), summary: `${files.length} files` };
}

// The native TypeScript compiler would go on after Ctrl+C. It and the linter's type checker are Go programs: GOGC trades memory for time.
const quiet = { quiet: true, killOnSignal: true, env: { FORCE_COLOR: '0', NO_COLOR: '1', GOGC: '400' } };

// Several checkers would each infer the shared types again, while other checks need the cores.
const checkTypes = (config) => () => runTool('tsc', ['-p', config, '--checkers', '1'], quiet);

// Slowest first, so that both workers finish at about the same time.
const parts = [
  ['types of the engine, without DOM', checkTypes('tsconfig.core.json')],
  // tsconfig.json also includes the tests, for editors and the type-aware lint rules.
  ['types of the source', checkTypes('tsconfig.source.json')],
  ['lint', () => runTool('oxlint', ['--type-aware', '--format', 'unix', '.'], quiet)],
  ['unused code', () => runTool('knip', ['--no-config-hints'], quiet)],
  ['format', () => runTool('oxfmt', ['--check'], quiet)],
  ['import layers and cycles', checkImports],
  ['words', checkWords],
];

/** Runs the parts, two at a time, and tells each as it ends. Gives the names of those that failed. */
async function checkAll() {
  const waiting = [...parts];
  const failed = [];
  const work = async () => {
    for (let part = waiting.shift(); part; part = waiting.shift()) {
      const [name, check] = part;
      const started = Date.now();
      const { code, output, summary = '' } = await check();
      const seconds = ((Date.now() - started) / 1000).toFixed(1);
      console.log(`${code === 0 ? '  ok  ' : 'FAILED'}  ${name}${summary === '' ? '' : `: ${summary}`} (${seconds} s)`);
      if (code !== 0) {
        failed.push(name);
        console.log(output.trim().replace(/^/gm, '        '));
      }
    }
  };
  await Promise.all([work(), work()]);
  return failed;
}

const started = Date.now();
const failed = (await installDependencies()) ? await checkAll() : ['dependencies'];
const seconds = ((Date.now() - started) / 1000).toFixed(0);
if (failed.includes('format')) console.log('npm run format corrects the format.');
console.log(failed.length === 0 ? `All checks passed in ${seconds} s.` : `Checks failed: ${failed.join(', ')}.`);
process.exitCode = failed.length === 0 ? 0 : 1;
