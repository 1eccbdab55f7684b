import { MAX_SOURCE_TEXT } from '#core/model/imported.ts';
import type { Option } from '#core/model/optionList.ts';
import { replaceInOption, replaceInText } from './replaceSecrets.ts';

/** Where in the data a secret is. */
interface Position {
  /** The name of the option or field that holds it. Empty in free text. */
  readonly option: string;
  /** True within the statements that an import has kept. */
  readonly isStatement: boolean;
}

type Replacer = (secret: string, position: Position) => string;

/**
 * Replaces the secrets in all texts of JSON data. Data without secrets is returned as it is. With `field`, a text or a list of texts is read as the
 * value of an option of that name.
 */
export function replaceInData(data: unknown, field: string | undefined, replace: Replacer): unknown {
  return visit(data, { option: field ?? '', isStatement: false }, replace);
}

function visit(data: unknown, position: Position, replace: Replacer): unknown {
  if (typeof data === 'string') return visitText(data, position, replace);
  if (typeof data !== 'object' || data === null) return data;
  if (!Array.isArray(data)) return visitRecord(data, isOption(data) ? data.name : '', position, replace);
  const record = recordOf(data);
  if (isOption(record)) {
    const clean = visit(record, position, replace) as object;
    return clean === record ? data : Object.entries(clean);
  }
  // In the attributes of an XML element, `name` tells what `value` holds.
  const named = data.filter(isOption).find(({ name }) => name === 'name')?.value;
  const items = data.map((item: unknown) =>
    named !== undefined && position.isStatement && isOption(item) && item.name === 'value'
      ? visitRecord(item, named, position, replace)
      : visit(item, position, replace),
  );
  return items.every((item, at) => item === data[at]) ? data : items;
}

/** `option` is the name that applies to the record's `value`. */
function visitRecord(record: object, option: string, { isStatement }: Position, replace: Replacer): object {
  let result = record;
  for (const [key, value] of Object.entries(record) as [string, unknown][]) {
    // The import words the name of a deviation, such as "shared-secret between alice and bob".
    if (key === 'name' && 'isUnusual' in record) continue;
    const position = { option: key === 'value' ? option : '', isStatement: isStatement || key === 'statements' };
    const clean =
      key === 'value' && isOption(record)
        ? replaceInOption({ ...record, name: option }, (secret) => replace(secret, position))
        : visit(value, position, replace);
    if (clean === value) continue;
    const isSourceText = 'line' in record && (key === 'text' || key === 'value');
    result = { ...result, [key]: isSourceText ? String(clean).slice(0, MAX_SOURCE_TEXT) : clean };
  }
  return result;
}

function visitText(text: string, position: Position, replace: Replacer): string {
  const here = (secret: string): string => replace(secret, position);
  // An import records some values as JSON text.
  const data = parseList(text);
  if (data) {
    const clean = visit(data, position, replace);
    return clean === data ? text : JSON.stringify(clean);
  }
  return position.option === '' || text.includes('\n')
    ? replaceInText(text, here)
    : replaceInOption({ name: position.option, value: text }, here);
}

/** The record that a list of keys and values stands for. */
function recordOf(list: readonly unknown[]): unknown {
  const isEntry = (item: unknown): item is [string, unknown] => Array.isArray(item) && item.length === 2;
  return list.every(isEntry) ? Object.fromEntries(list) : undefined;
}

function parseList(text: string): unknown {
  if (!text.startsWith('[') || !text.includes('"name"')) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function isOption(row: unknown): row is Option {
  if (typeof row !== 'object' || row === null) return false;
  return 'name' in row && typeof row.name === 'string' && 'value' in row && typeof row.value === 'string';
}
