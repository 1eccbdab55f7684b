import type { Command } from '../config/command.ts';

/** A call of pcs, with its options taken out of the words. */
export interface PcsCommand extends Command {
  readonly options: ReadonlyMap<string, string>;
}

const WITH_VALUE = /^(?:-f|--(?:group|before|after|name|transport|token|request-timeout|corosync_conf))$/;

/** Separates the options. In pcs 0.9, `--clone` and `--master` are followed by the settings of the clone, so they stay in place. */
export function readPcsCommand({ program, words: all, at }: Command): PcsCommand {
  const options = new Map<string, string>();
  const words: string[] = [];
  for (let index = 0; index < all.length; index += 1) {
    const word = all[index] ?? '';
    const [name = '', value = ''] = word.split('=', 2);
    if (WITH_VALUE.test(word)) options.set(word, all[(index += 1)] ?? '');
    else if (word.startsWith('--')) options.set(name, value);
    else words.push(word);
    if ((word === '--clone' || word === '--master') && words[1] === 'create') words.push(word.slice(2));
  }
  return { program, words, options, at };
}

/** Splits words before each keyword. The first part has the words before any keyword. */
export function splitAt(words: readonly string[], keyword: RegExp): readonly (readonly string[])[] {
  const parts: string[][] = [[]];
  for (const word of words) {
    if (keyword.test(word)) parts.push([]);
    parts.at(-1)?.push(word);
  }
  return parts;
}

/** The words that are not settings. */
export function namesIn(words: readonly string[]): readonly string[] {
  return words.filter((word) => !word.includes('='));
}
