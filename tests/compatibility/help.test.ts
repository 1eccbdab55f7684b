import { describe, expect } from 'vitest';
import { releasesWith } from '../../e2e/support/releases.ts';
import { test } from '../cli/quorate.ts';

/** Options that were removed, each with an upgrade step in the release notes. */
const REMOVED = ['diff --caveats', 'render --no-embed'];

/** The usage of each command in a help text, by the command's name. */
function usagesIn(help: string): Map<string, string> {
  return new Map([...help.matchAll(/^ {2}quorate (\S+)(.*(?:\n {4}\S.*)*)/gm)].map(([, name, usage]) => [name, usage]));
}

/** Each option, and each option with each word that it takes: `--format`, `--format json`. */
function optionsIn(usage: string): string[] {
  return [...usage.matchAll(/(?<![\w-])(--?[a-z][a-z-]*)(?: ([\w|,.-]+))?/g)].flatMap(([, option, values = '']) => [
    option,
    ...values.split(/[|,]/).flatMap((value) => (/^[a-z\d.]/.test(value) ? `${option} ${value}` : [])),
  ]);
}

describe.each(releasesWith('help.txt'))('the help of release $name', ({ read }) => {
  const help = read('help.txt');
  const usages = usagesIn(help);

  test('is read whole', () => {
    expect(usages.size).toBe(help.split('\n  quorate ').length - 1);
    expect(optionsIn(usages.get('check'))).toEqual(expect.arrayContaining(['--format sarif', '--dry-run', '-o']));
  });

  test.for([...usages])('quorate %s keeps its options', async ([name, usage], { quorate }) => {
    const options = optionsIn(usage).filter((option) => !REMOVED.includes(`${name} ${option}`));
    const now = usagesIn((await quorate('--help')).out).get(name);
    expect(now).toBeDefined();
    expect(optionsIn(now)).toEqual(expect.arrayContaining(options));
    // The parser names the first option that it does not know, so the command never runs.
    for (const option of options.filter((one) => !one.includes(' '))) {
      const { status, err } = await quorate([name, option, '1', '--no-such-option']);
      expect([status, err.split('\n')[0]]).toEqual([2, expect.stringContaining('--no-such-option')]);
    }
  });
});
