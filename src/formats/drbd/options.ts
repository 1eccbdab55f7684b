import { leaveOut, type Report, type Setting } from '../config/source.ts';
import { requireValues, type Statement } from './statements.ts';

const SECTIONS = ['net', 'disk', 'options', 'handlers', 'startup'] as const;

/** A DRBD option with the section and the name that it has in DRBD 8.4 and later. */
export interface DrbdOption extends Setting {
  readonly section: (typeof SECTIONS)[number];
}

/** The current section and name of options from DRBD 8.3's `syncer` section. Unlisted options moved to the `disk` section. */
const SYNCER: ReadonlyMap<string, readonly [DrbdOption['section'], string?]> = new Map([
  ['rate', ['disk', 'resync-rate']],
  ['after', ['disk', 'resync-after']],
  ['verify-alg', ['net']],
  ['csums-alg', ['net']],
  ['use-rle', ['net']],
  ['cpu-mask', ['options']],
  ['on-no-data-accessible', ['options']],
]);

/** The options of a statement such as `net` or `disk`. Undefined if it is another kind of statement. */
export function readOptions(statement: Statement, report: Report): readonly DrbdOption[] | undefined {
  const { keyword, block, at } = statement;
  if (keyword === 'protocol') return [readOption('net', statement)];
  if (!block) return undefined;
  if (keyword === 'proxy') {
    leaveOut(report, { at }, 'DRBD Proxy is not supported. Its settings were not imported.');
    return [];
  }
  if (keyword === 'syncer') {
    return block.map((option) => {
      const [section, name = option.keyword] = SYNCER.get(option.keyword) ?? ['disk'];
      return readOption(section, { ...option, keyword: name });
    });
  }
  const section = SECTIONS.find((name) => name === keyword);
  return section && block.map((option) => readOption(section, option));
}

function readOption(section: DrbdOption['section'], statement: Statement): DrbdOption {
  // `drbdsetup show --show-defaults` marks the values that are not configured.
  const values = statement.values.filter((value) => value !== '_is_default');
  requireValues({ ...statement, values }, 0, 1);
  const { keyword, at } = statement;
  if (/^no-(?:disk-(?:barrier|flushes|drain)|md-flushes|tcp-cork)$/.test(keyword)) {
    return { section, name: keyword.slice(3), value: 'no', at };
  }
  const name = keyword === 'outdate-peer' ? 'fence-peer' : keyword;
  return { section, name, value: values[0] ?? (section === 'startup' ? '' : 'yes'), at };
}
