// collect.sh has the same scanner in awk. tests/integration/collectScript.test.ts compares the two.
import { isAccountName, isSecretName, mayHaveSecret, passwordOptionOf, secretOffset } from './secretNames.ts';
import { innerLayer, type TextLayer } from './textLayer.ts';

/** A secret in a text: the name of its setting, and its offsets. */
export interface SecretSpan {
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

interface Scan extends TextLayer {
  /**
   * How the text is split. `parameters`: each word is one setting. `word`: quoted as a whole, so a leading setting extends to its end unless an
   * option follows. `fstab` and `value`: may hold option lists.
   */
  readonly form: 'parameters' | 'word' | 'fstab' | 'value';
  readonly found: SecretSpan[];
  /** The quote characters known to be unclosed, so that the closing quote is not searched for twice. */
  readonly unclosed: Set<string>;
  /** The short option that takes a password in the command that is being read. */
  passwordOption?: string | undefined;
  hasUserOption?: boolean;
}

/** The deepest nesting of quotes. Each level reads its text once, so the limit keeps the scan linear. */
const MAX_DEPTH = 6;
/** How far a pattern looks ahead. The limit keeps the scan linear. */
const WINDOW = 300;
const FSTAB_ENTRY = /^[\s#]*[^\s#]\S*\s+(\/\S*|none)\s+[\w.]+\s/;
const NEXT_OPTION =
  /^([,;&][\w.-]+=|,(r[ow]|defaults|_netdev|no[a-z]+|[a-z]*atime|auto|soft|hard|users?|seal|x-[a-z.-]+)(,|\s|$))/;

/** Finds the secrets in one statement, also inside quoted strings at any level. The spans are in order and do not overlap. */
export function findSecrets(statement: string): readonly SecretSpan[] {
  if (!mayHaveSecret(statement)) return [];
  const found: SecretSpan[] = [];
  const form = FSTAB_ENTRY.test(statement.slice(0, WINDOW)) ? 'fstab' : 'parameters';
  scanLayer({ text: statement, depth: 0, locate: (offset) => offset }, form, found);
  return found;
}

function scanLayer(layer: TextLayer, form: Scan['form'], found: SecretSpan[]): void {
  // An item in the start list of drbd-reactor has parameters as crmsh does.
  const scan: Scan = { ...layer, form: /^\s*ocf:/.test(layer.text) ? 'parameters' : form, found, unclosed: new Set() };
  const start = /[\w.-]+|["'<]|\/\//g;
  for (let match = start.exec(scan.text); match; match = start.exec(scan.text)) {
    const [{ index }, token] = [match, match[0]];
    if (token === '<') start.lastIndex = readTag(scan, index);
    else if (token === '//') start.lastIndex = readUserInfo(scan, index + 2);
    else if (isQuote(token)) start.lastIndex = readString(scan, index);
    else start.lastIndex = readName(scan, index, token);
  }
}

// Each function that reads something returns the offset at which the scan continues.

/** Scans an XML tag that may hold a secret: an nvpair of a CIB, or an option in the XML of GlusterFS. */
function readTag(scan: Scan, at: number): number {
  const { text } = scan;
  const endOfText = (from: number): number => (text.includes('<', from) ? text.indexOf('<', from) : text.length);
  const [option, optionName = ''] = /^<name>([\w.-]+)<\/name>\s*<value>/.exec(ahead(scan, at)) ?? [];
  if (option !== undefined) {
    const end = endOfText(at + option.length);
    readValue(scan, optionName, innerLayer(scan, at + option.length, end, 'entities'));
    return end;
  }
  if (!/^<nvpair\s/.test(ahead(scan, at))) return at + 1;
  const tag = text.slice(at, endOfText(at + 1));
  const attributes = [...tag.matchAll(/\s([\w-]+)\s*=\s*("[^"]*"|'[^']*')/g)].map((match) => {
    const [whole, key, value = ''] = match;
    const end = at + match.index + whole.length - 1;
    return { key, end, value: innerLayer(scan, end - value.length + 2, end, 'entities') };
  });
  const name = attributes.find(({ key }) => key === 'name')?.value.text ?? '';
  for (const { key, value } of attributes) readValue(scan, key === 'value' ? name : '', value);
  return (attributes.at(-1)?.end ?? at) + 1;
}

/** Scans the part of a URL or CIFS source after `//`. A password may contain `@` and `/`, but a port number is not a password. */
function readUserInfo(scan: Scan, at: number): number {
  // A user name of 20 or more characters is taken to be an access token.
  const [token = ''] = /^[\w-]+(?=@)/.exec(ahead(scan, at)) ?? [];
  if (token.length >= 20) return record(scan, 'token in a URL', at, at + token.length);
  const [, user, rest = ''] = /^([^\s/:["']*:)(\S*)/.exec(ahead(scan, at)) ?? [];
  const length = (rest.split('://', 1)[0] ?? '').lastIndexOf('@');
  if (user === undefined || length <= 0 || /^\d+[/,?]/.test(rest)) return at;
  return record(scan, 'password in a URL', at + user.length, at + user.length + length);
}

/** Scans a quoted string, either as a setting name (`"password": "…"`, `"--password", "…"`) or as nested text. */
function readString(scan: Scan, at: number): number {
  const { text } = scan;
  if (/[a-z\d]/i.test(text.charAt(at - 1))) return at + 1;
  const [lead, name = ''] =
    /^["']([\w.-]+)["'] *[:=] */.exec(ahead(scan, at)) ??
    /^["'](-[\w.-]+)["'][, ]+(?=["'])/.exec(ahead(scan, at)) ??
    [];
  if (lead !== undefined && isSecretName(name)) return readWord(scan, name, at + lead.length, ',');
  const string = scan.depth < MAX_DEPTH ? stringAt(scan, at) : undefined;
  if (!string) return at + 1;
  scanLayer(string.content, text.charAt(at - 1) === '=' ? 'value' : 'word', scan.found);
  return string.end;
}

/** Scans a setting's name, and its value if that can hold a secret. */
function readName(scan: Scan, at: number, name: string): number {
  const { text, form } = scan;
  const end = at + name.length;
  const before = text.charAt(at - 1);
  const after = ahead(scan, end);
  const follows = (pattern: RegExp): boolean => pattern.test(`\n${text.slice(Math.max(0, at - 160), at)}`);
  if (name.startsWith('-')) {
    const next = readShortOption(scan, at, name);
    if (next !== undefined) return next;
  } else if (scan.depth > 0) scan.passwordOption = passwordOptionOf(name) ?? scan.passwordOption;
  if (name.endsWith('ftpfs') && after.startsWith('#') && !/^#\w+:\/\//.test(after)) return readUserInfo(scan, end + 1);
  if (after.startsWith(':') && /^:[^\s/]\S*@(tcp|unix)\(/.test(after)) return readUserInfo(scan, at);
  const [identified] = (name.toLowerCase() === 'identified' && /^ +by +/i.exec(after)) || [];
  if (identified !== undefined) return readWord(scan, 'password', end + identified.length, '');
  // In `gluster volume info`, the rest of the line is the value of an option.
  if (scan.depth === 0 && name.includes('.') && after.startsWith(': ') && follows(/\n[ \t]*$/))
    return readRest(scan, name, end + 2);
  const isKey = name === 'key';
  if (!isKey && !isSecretName(name) && !isAccountName(name)) return end;

  const [colon] = /^[ \t]*:[ \t]*/.exec(after) ?? [];
  if (colon !== undefined && (isKey || (isSecretName(name) && /\s$/.test(colon))) && follows(/[\n{,#=][ \t]*$/)) {
    const start = end + colon.length;
    if (isQuote(text.charAt(start)) && !isKey) return readWord(scan, name, start, ',');
    const stop = text.includes('\n', start) ? text.indexOf('\n', start) : text.length;
    const value = text.slice(start, stop).trimEnd();
    const isSecret = isKey ? value !== '' : secretOffset(name, value) === 0;
    return isSecret ? record(scan, name, start, start + value.length) : end;
  }
  if (isKey) return end;

  const [equals] = /^[ \t]*=[ \t]*/.exec(after) ?? [];
  if (equals !== undefined) {
    const start = end + equals.length;
    const isEmpty = /\s$/.test(equals) && (form === 'fstab' || /^(-|[\w-]+=[^=\s])/.test(ahead(scan, start)));
    if (isEmpty) return end;
    const isWholeWord = form === 'word' && at === 0 && !isQuote(text.charAt(start)) && !text.includes(' -');
    if (isWholeWord && isSecretName(name)) return readRest(scan, name, start);
    if (form === 'parameters' && before.trim() === '') return readWord(scan, name, start, undefined);
    return readWord(scan, name, start, before === '?' ? '&' : /[,;&]/.test(before) ? before : '');
  }

  const start = end + blanksAt(scan, end);
  // The second case is `gluster volume set VOLUME NAME VALUE`.
  const takesWord = /^-|^(shared-secret|requirepass|masterauth)$/.test(name) || follows(/\sset\s+\S+\s+$/);
  if (!takesWord || start === end || /^(--|-[a-z](\s|$))/i.test(ahead(scan, start))) return end;
  return readWord(scan, name, start, name === 'shared-secret' ? ';' : undefined);
}

/** Finds the password in `mysql -pPASSWORD` and the like. For an unknown program, `-p…` after `-u` counts, unless it is another common option. */
function readShortOption(scan: Scan, at: number, name: string): number | undefined {
  const option = name.slice(0, 2);
  if (option === '-u') scan.hasUserOption = true;
  const isKnown = option === scan.passwordOption;
  if (!isKnown && !(option === '-p' && scan.hasUserOption && !/^-p(id|ort|ath|refix|\d+$)/.test(name)))
    return undefined;
  const blanks = blanksAt(scan, at + 2);
  if (blanks > 0 && (!isKnown || scan.text.charAt(at + 2 + blanks) === '-')) return undefined;
  return readWord(scan, 'password', at + 2 + blanks, undefined);
}

/**
 * Scans a setting's value up to where a shell would end it, or up to `separator`. With an empty `separator`, it ends at what looks like the next
 * list option.
 */
function readWord(scan: Scan, name: string, start: number, separator: string | undefined): number {
  const { text } = scan;
  const first = stringAt(scan, start);
  if (first && /^([\s,;)}\]>]|\/>|$)/.test(ahead(scan, first.end))) {
    readValue(scan, name, first.content);
    return first.end;
  }
  if (!first && isQuote(text.charAt(start)) && isSecretName(name)) {
    return record(scan, name, start + 1, text.length);
  }
  let end = start;
  while (end < text.length && !/\s/.test(text.charAt(end))) {
    const char = text.charAt(end);
    // mount.cifs reads two commas in a password as one.
    if (text.startsWith(',,', end) || (char === '\\' && scan.form !== 'fstab' && text[end + 1] !== '\n')) end += 2;
    else if (char === separator || /^(<\/|-->|\\\n|;(\s|$))/.test(text.slice(end, end + 3))) break;
    else if (separator === '' && /[,;&]/.test(char) && NEXT_OPTION.test(ahead(scan, end))) break;
    else end = (scan.form === 'fstab' ? undefined : closingOf(scan, end)) ?? end + 1;
  }
  end = Math.min(end, text.length);
  readValue(scan, name, innerLayer(scan, start, end, 'entities'));
  return end;
}

/** Scans a value that extends to the end of the text. */
function readRest(scan: Scan, name: string, start: number): number {
  readValue(scan, name, innerLayer(scan, start, scan.text.length, 'entities'));
  return scan.text.length;
}

/** Scans a value whose extent is known. The value may be a secret, end with a secret, or contain secrets. */
function readValue(scan: Scan, name: string, value: TextLayer): void {
  const offset = secretOffset(name, value.text);
  if (offset !== undefined) record({ ...value, found: scan.found }, name, offset, value.text.length);
  else if (value.depth <= MAX_DEPTH) scanLayer(value, 'value', scan.found);
}

function record({ locate, found }: Pick<Scan, 'locate' | 'found'>, name: string, start: number, end: number): number {
  if (end > start) found.push({ name, start: locate(start), end: locate(end) });
  return end;
}

function stringAt(scan: Scan, at: number): { readonly content: TextLayer; readonly end: number } | undefined {
  const end = closingOf(scan, at);
  if (end === undefined) return undefined;
  const quote = quoteAt(scan, at);
  const escapes = quote.startsWith('"') ? 'entities and backslashes' : 'entities';
  return { end, content: innerLayer(scan, at + quote.length, end - quote.length, escapes) };
}

/** The offset after the quoted string that starts here. Undefined if none starts here or it is not closed. */
function closingOf(scan: Scan, at: number): number | undefined {
  const { text, unclosed, form } = scan;
  const quote = quoteAt(scan, at);
  if (quote === '' || unclosed.has(quote)) return undefined;
  // libpq allows the escape \' inside single quotes. The configuration file formats do not.
  const hasEscapes = quote.startsWith('"') || form !== 'parameters';
  for (let end = at + quote.length; end < text.length; end += hasEscapes && text[end] === '\\' ? 2 : 1) {
    if (text.startsWith(quote, end)) return end + quote.length;
  }
  unclosed.add(quote);
  return undefined;
}

/** The quote at an offset, which may be a TOML triple quote. */
function quoteAt({ text, depth }: Scan, at: number): string {
  const char = text.charAt(at);
  if (!isQuote(char)) return '';
  return depth === 0 && text.startsWith(char.repeat(3), at) ? char.repeat(3) : char;
}

function blanksAt(scan: Scan, at: number): number {
  return /^(\s|\\\n)*/.exec(ahead(scan, at))?.[0].length ?? 0;
}

function ahead({ text }: Scan, at: number): string {
  return text.slice(at, at + WINDOW);
}

function isQuote(char: string): boolean {
  return char === '"' || char === "'";
}
