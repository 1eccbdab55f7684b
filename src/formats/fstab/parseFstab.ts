import { unescapeOctal } from './quoteFstab.ts';
import { ConfigError, contentLines, quoted, type Located, type Section } from '../config/source.ts';

export interface FstabEntry extends Located {
  readonly source: string;
  readonly target: string;
  readonly fsType: string;
  readonly options: readonly string[];
}

/**
 * Reads fstab(5).
 *
 * @throws ConfigError for a line that libmount cannot parse either.
 */
export function parseFstab(section: Section): readonly FstabEntry[] {
  return contentLines(section).map(({ text, at }) => {
    const [source = '', target = '', fsType, options = '', ...numbers] = text.split(/\s+/).map(unescapeOctal);
    if (fsType === undefined)
      throw new ConfigError(at, 'An entry requires a source, a mount point and a filesystem type.');
    const comment = numbers.findIndex((word) => word.startsWith('#'));
    const notNumber = numbers.slice(0, comment < 0 ? 2 : Math.min(comment, 2)).find((word) => !/^-?\d+$/.test(word));
    if (notNumber !== undefined) {
      throw new ConfigError(at, `The fifth and sixth fields must be numbers, not ${quoted(notNumber)}.`);
    }
    return { source, target, fsType, options: options.split(',').filter(Boolean), at };
  });
}
