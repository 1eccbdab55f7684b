import { MAX_NAME_LENGTH } from '../../core/model/nameLength.ts';

/** What is wrong with a text as the name of an element; undefined if it can be one. */
export function validateName(text: string): string | undefined {
  if (text.trim() === '') return 'Every element has a name.';
  return text.length > MAX_NAME_LENGTH ? `At most ${MAX_NAME_LENGTH} characters.` : undefined;
}
