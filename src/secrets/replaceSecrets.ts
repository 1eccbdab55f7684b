import type { Option } from '#core/model/optionList.ts';
import { findSecrets } from './findSecrets.ts';
import { removeSecrets, REMOVED } from './removeSecrets.ts';
import { mayHaveSecret } from './secretNames.ts';

/** Marks a secret in a value that reaches the hosts. With `_` and a name appended, it is filled in there. */
export const CHANGE_ME = 'CHANGE_ME';

/** Returns the text that takes the place of a secret. */
type Replacer = (secret: string) => string;

/** Replaces the secrets in free text, such as a note or a source line. Placeholders stay. */
export function replaceInText(text: string, replace: Replacer): string {
  if (!mayHaveSecret(text)) return text;
  // A source line may be cut off in the middle of a placeholder.
  const isCutOff = (secret: string): boolean => REMOVED.startsWith(secret) && text.endsWith(secret);
  return removeSecrets(text, (secret) => (isPlaceholder(secret) || isCutOff(secret) ? secret : replace(secret))).text;
}

/** The value of an option with its secrets replaced. It is read as the import would read it in a file. Placeholders stay. */
export function replaceInOption(option: Option & { readonly section?: unknown }, replace: Replacer): string {
  const { section, name, value } = option;
  const escaped = value.replace(/["\\]/g, '\\$&');
  // Only corosync.conf has a secret that is named `key`.
  const [before, after] = section === 'totem' && name === 'key' ? [`${name}: `, ''] : [`${name.trim()}="`, '"'];
  const part = (start: number, end?: number): string => escaped.slice(start, end).replace(/\\(["\\])/g, '$1');
  let [result, copied] = ['', 0];
  for (const span of findSecrets(before + escaped + after)) {
    const [start, end] = [Math.max(copied, span.start - before.length), span.end - before.length];
    if (end <= start || isPlaceholder(part(start, end))) continue;
    result += part(copied, start) + replace(part(start, end));
    copied = end;
  }
  return result + part(copied);
}

/** Whether the text stands for a secret, and is none itself. */
function isPlaceholder(text: string): boolean {
  return /^(?:REMOVED|CHANGE_ME(?:_\w+)?)\s*$/.test(text);
}
