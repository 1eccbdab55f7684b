import { blocksAt, parseBlocks, type Block } from '../config/blocks.ts';
import {
  ConfigError,
  contentLines,
  lineAt,
  quoted,
  type Located,
  type Section,
  type Setting,
} from '../config/source.ts';

export interface CorosyncNode extends Located {
  readonly settings: readonly Setting[];
}

export interface CorosyncConfig extends Located {
  readonly nodes: readonly CorosyncNode[];
  /** Everything outside the node list, each under its full name, such as `totem.token`. */
  readonly settings: readonly Setting[];
}

/**
 * Reads corosync.conf(5).
 *
 * @throws ConfigError
 */
export function parseCorosync(section: Section): CorosyncConfig {
  const root = parseBlocks(contentLines(section), ({ text, at }) => {
    const colon = text.indexOf(':');
    if (colon <= 0 || /[{}]/.test(text)) {
      throw new ConfigError(at, `Expected "name: value", "name {" or "}", but found ${quoted(text)}.`);
    }
    return { name: text.slice(0, colon).trim(), value: text.slice(colon + 1).trim(), at };
  });
  const nodes = blocksAt(root, 'nodelist', 'node');
  const inNodeList = new Set(nodes);
  const flatten = ({ settings, blocks }: Pick<Block, 'settings' | 'blocks'>, prefix: string): Setting[] => [
    ...settings.map((setting) => ({ ...setting, name: prefix + setting.name })),
    ...blocks.flatMap((block) => (inNodeList.has(block) ? [] : flatten(block, `${prefix}${block.name.slice(0, 80)}.`))),
  ];
  return { at: lineAt(section, 0), nodes, settings: flatten(root, '') };
}
