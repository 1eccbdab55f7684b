import { blocksAt, parseBlocks, type Block } from '../config/blocks.ts';
import { readBinarySize } from '../config/readBinarySize.ts';
import {
  ConfigError,
  contentLines,
  leaveOut,
  quoted,
  type Located,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';

export interface MultipathConf {
  readonly defaults: readonly Setting[];
  readonly devices: readonly Block[];
  readonly overrides: readonly Setting[];
  readonly maps: readonly Block[];
}

/**
 * Reads multipath.conf(5).
 *
 * @throws ConfigError
 */
export function parseMultipathConf(section: Section, report: Report): MultipathConf {
  const lines = contentLines(section).filter(({ text }) => !text.startsWith('!'));
  const root = parseBlocks(lines, ({ text, at }) => {
    const [, name = '', rest = ''] = /^(\S+)\s*(.*)$/s.exec(text) ?? [];
    if (!rest.startsWith('"')) return { name, value: /^[^\s#!]*/.exec(rest)?.[0] ?? '', at };
    // A doubled quote is a literal quote.
    const value = rest.slice(1).replaceAll('""', '\0');
    if (rest !== '""' && !value.includes('"')) throw new ConfigError(at, 'A closing quote is missing.');
    return { name, value: (value.split('"', 1)[0] ?? '').replaceAll('\0', '"'), at };
  });
  const [stray] = root.settings;
  if (stray) throw new ConfigError(stray.at, `${quoted(stray.name)} is outside of any section.`);
  for (const block of root.blocks) {
    const { name, at } = block;
    if (excludesOnlyDrbd(block) || name === 'blacklist_exceptions')
      leaveOut(report, { at }, 'A design does not record which devices multipath ignores.', 'detail');
    else if (!['defaults', 'devices', 'overrides', 'multipaths'].includes(name)) {
      leaveOut(report, { at }, `The section ${quoted(name)} was not imported.`);
    }
  }
  const settingsOf = (name: string): Setting[] => blocksAt(root, name).flatMap(({ settings }) => settings);
  return {
    defaults: settingsOf('defaults'),
    devices: blocksAt(root, 'devices', 'device'),
    overrides: settingsOf('overrides'),
    maps: blocksAt(root, 'multipaths', 'multipath'),
  };
}

/** drbd-utils installs this section on every host, with or without a SAN. */
function excludesOnlyDrbd({ name, settings, blocks }: Block): boolean {
  return name === 'blacklist' && blocks.length === 0 && settings.every(({ value }) => value.startsWith('^drbd'));
}

/** A map in the output of `multipath -ll`. */
export interface MultipathMap extends Located {
  readonly alias: string;
  readonly wwid: string;
  /** Vendor and product. */
  readonly model: string;
  size: number | undefined;
  /** The SCSI address and the kernel name of each path. */
  readonly paths: (Located & {
    readonly adapter: number | undefined;
    readonly lun: number | undefined;
    readonly device: string;
    readonly isFailed: boolean;
  })[];
}

/** Reads the output of `multipath -ll`, and skips the log lines of higher verbosity levels. */
export function parseMultipathList(section: Section, report: Report): readonly MultipathMap[] {
  const maps: MultipathMap[] = [];
  for (const { text: line, at, markUsed } of contentLines(section)) {
    const text = line.slice(0, 400);
    const [, alias, wwid, model = ''] = /^(?:\w+: )?(\S+)\s+(?:\((\S+)\)\s+)?dm-\d+\s+([^,]*,.*)$/.exec(text) ?? [];
    const [, size] = /^\[?size=([\d.]+ ?\w)/.exec(text) ?? [];
    const [, adapter, lun, device = ''] = /^[|`\\_ -]+(\d+|#):[\d#]+:[\d#]+:(\d+|#)\s+(\S*)/.exec(text) ?? [];
    const map = maps.at(-1);
    const isFailed = /\b(?:failed|faulty|offline|shaky)\b/.test(text);
    if (alias !== undefined) maps.push({ alias, wwid: wwid ?? alias, model, size: undefined, paths: [], at });
    else if (map && size !== undefined) {
      map.size = readBinarySize(size);
      markUsed();
    } else if (map && lun !== undefined)
      map.paths.push({
        // A path whose device was removed has the address #:#:#:#.
        adapter: adapter === '#' ? undefined : Number(adapter),
        lun: lun === '#' ? undefined : Number(lun),
        device,
        isFailed,
        at,
      });
    else if (lun !== undefined) {
      const state = `The path ${quoted(device)} ${isFailed ? 'has failed' : 'works'}, but the text does not show its map.`;
      leaveOut(report, { at }, `${state} Add the whole output of multipath -ll.`);
    }
  }
  return maps;
}
