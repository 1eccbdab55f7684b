import * as z from 'zod';

// Compiled parsers need eval, which the page's content policy forbids; asking for it would already be a breach.
z.config({ jitless: true, customError: formatIssue });

/** The schema library, set up for strict pages. Import it from here only. */
export { z };

/** What belongs into a place of a file, in words of those who write one by hand. */
const WANTED: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  record: 'an object in { }',
  object: 'an object in { }',
  array: 'a list in [ ]',
};
const COUNTED: Readonly<Record<string, string>> = { string: ' characters', array: ' entries' };

/** Says what is wrong with a value that a schema refuses, without a final stop; undefined leaves it to the schema library. */
function formatIssue(issue: z.core.$ZodRawIssue): string | undefined {
  const missing = issue.input === undefined ? 'It is missing: ' : '';
  switch (issue.code) {
    case 'invalid_type':
      return begin(`${missing}${WANTED[issue.expected] ?? issue.expected} belongs here`);
    case 'invalid_value':
      return begin(`${missing}${issue.values.length > 1 ? 'one of ' : ''}${issue.values.join(', ')} belongs here`);
    case 'too_small':
      return `At least ${issue.minimum}${COUNTED[issue.origin] ?? ''}`;
    case 'too_big':
      return `At most ${issue.maximum}${COUNTED[issue.origin] ?? ''}`;
    case 'unrecognized_keys':
      return `Nothing here is called ${issue.keys.join(', ')} in this version; a newer program may know it`;
    default:
      return undefined;
  }
}

function begin(sentence: string): string {
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
