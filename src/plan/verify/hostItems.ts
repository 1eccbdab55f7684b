import type { ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import { unescapeOctal } from '#formats/fstab/quoteFstab.ts';

/** One thing on a host, such as a file, a setting in a file, a mount or a running unit. */
export interface Item {
  readonly value: string;
  /** The file that holds it. */
  readonly file?: string;
  readonly ownerIds: readonly ElementId[];
}

export type ItemKind =
  | 'file'
  | 'hosts'
  | 'fstab'
  | 'exports'
  | 'corosync'
  | 'drbd'
  | 'mount'
  | 'unit'
  | 'package'
  | 'port'
  | 'peer'
  | 'brick';

/** The items of a host, by kind and name: "mount /srv/www". */
export type HostItems = Map<`${ItemKind} ${string}`, Item>;

/** The items of one kind, by name. */
export function itemsOf(items: HostItems | undefined, kind: ItemKind): ReadonlyMap<string, Item> {
  const [prefix, found] = [`${kind} `, new Map<string, Item>()];
  for (const [key, item] of items ?? []) if (key.startsWith(prefix)) found.set(key.slice(prefix.length), item);
  return found;
}

export function fieldsOf(line: string): readonly string[] {
  const fields = line.split(' ');
  return line.includes('\\') ? fields.map(unescapeOctal) : fields;
}

/** The tables that a plan edits by line, each with the field that names a line, counted from 1. 0 is the whole line. */
export const TABLES: ReadonlyMap<string, readonly [ItemKind, number]> = new Map([
  ['/etc/hosts', ['hosts', 0]],
  ['/etc/fstab', ['fstab', 2]],
  ['/etc/exports', ['exports', 1]],
]);

/** Replaces a file. One that a plan edits in place becomes an item for each line or setting. */
export function putFile(items: HostItems, file: string, given: readonly ConfigLine[]): void {
  for (const [key, item] of items) if (item.file === file) items.delete(key);
  const lines = given.filter(({ text }) => /^\s*[^\s#]/.test(text));
  const [kind, field = 0] = TABLES.get(file) ?? [];
  const syntax =
    file === '/etc/corosync/corosync.conf'
      ? 'corosync'
      : /^\/etc\/drbd\.d\/.*\.(?:res|conf)$/.test(file)
        ? 'drbd'
        : undefined;
  if (kind) {
    for (const { text, elementIds } of lines)
      items.set(`${kind} ${fieldsOf(text)[field - 1] ?? text}`, { value: text, file, ownerIds: elementIds });
  } else if (syntax) {
    for (const [name, item] of settingsOf(lines)) items.set(`${syntax} ${name}`, { ...item, file });
  } else if (lines.length > 0) {
    const ownerIds = [...new Set(lines.flatMap(({ elementIds }) => elementIds))];
    items.set(`file ${file}`, { value: lines.map(({ text }) => text).join('\n'), file, ownerIds });
  }
}

/** Splits a statement of corosync.conf or drbd.conf into its name and its value. */
export function splitStatement(statement: string): readonly [name: string, value: string] {
  const [, name = '', value = ''] = /^\s*([^\s:;]+):?\s*(.*?)\s*;?(?:\s+#[^"]*)?$/s.exec(statement) ?? [];
  return [name, value];
}

/** The statements in nested blocks, by a path such as "resource r0/net protocol" or "nodelist/node[nodeid: 1] name". */
function settingsOf(lines: readonly ConfigLine[]): ReadonlyMap<string, Item> {
  const settings = new Map<string, Item>();
  const open: string[] = [];
  for (const [at, { text, elementIds }] of lines.entries()) {
    const head = /^\s*(.*?)\s*\{$/.exec(text)?.[1];
    if (head !== undefined) {
      // Blocks with the same head differ in a statement.
      const mark = { node: /nodeid:/, connection: /^\s*host /, path: /^\s*host / }[head];
      const own = mark
        ? lines
            .slice(at)
            .filter((line) => mark.test(line.text))
            .slice(0, head === 'node' ? 1 : 2)
        : [];
      open.push(mark ? `${head}[${own.map((line) => line.text.trim()).join(' ')}]` : head);
    } else if (text.trim() === '}') open.pop();
    else {
      const [name, value] = splitStatement(text);
      settings.set(`${open.join('/')} ${name === 'host' ? text.trim() : name}`.replace(/ host: .*/, ' host'), {
        value,
        ownerIds: elementIds,
      });
    }
  }
  return settings;
}

/** The items with the options of DRBD's common section in each resource, and without those that are cleared. */
export function inEffect(items: HostItems | undefined): HostItems {
  const result: HostItems = new Map(items);
  const settings = itemsOf(items, 'drbd');
  const resources = new Set([...settings.keys()].flatMap((name) => /^resource [^/ ]+/.exec(name)?.[0] ?? []));
  for (const [name, item] of settings) {
    if (!name.startsWith('common/')) continue;
    result.delete(`drbd ${name}`);
    for (const resource of resources) {
      const key = `drbd ${name.replace('common', () => resource)}` as const;
      if (!result.has(key)) result.set(key, { ...item, file: `/etc/drbd.d/${resource.slice('resource '.length)}.res` });
    }
  }
  for (const [key, { value }] of result) if (key.startsWith('drbd ') && value === '""') result.delete(key);
  return result;
}
