import * as z from 'zod';

// Compiled parsers need eval, which the page's content policy forbids; asking for it would already be a breach.
z.config({ jitless: true, customError: formatIssue });

/** The schema library, set up for strict pages. Import it from here only. */
export { z };

/** What belongs into a place of a file, in words of those who write one by hand. */
const WANTED: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'an integer',
  boolean: 'true or false',
  record: 'an object',
  object: 'an object',
  array: 'an array',
};
const COUNTED: Readonly<Record<string, string>> = { string: ' characters', array: ' entries' };

/** Says what is wrong with a value that a schema refuses, without a final stop; undefined leaves it to the schema library. */
function formatIssue(issue: z.core.$ZodRawIssue): string | undefined {
  const missing = issue.input === undefined ? 'Missing value: ' : '';
  switch (issue.code) {
    case 'invalid_type':
      return begin(`${missing}expected ${WANTED[issue.expected] ?? issue.expected}`);
    case 'invalid_value':
      return begin(`${missing}expected ${issue.values.length > 1 ? 'one of ' : ''}${issue.values.join(', ')}`);
    case 'too_small':
      return `Minimum is ${issue.minimum}${COUNTED[issue.origin] ?? ''}`;
    case 'too_big':
      return `Maximum is ${issue.maximum}${COUNTED[issue.origin] ?? ''}`;
    case 'unrecognized_keys':
      return `Unknown key ${issue.keys.join(', ')}. It may require a newer version of Quorate`;
    default:
      return undefined;
  }
}

function begin(sentence: string): string {
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
