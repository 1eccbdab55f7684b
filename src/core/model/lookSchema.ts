import { z } from '../schema.ts';
import {
  FONT_NAME,
  FONT_SIZES,
  FRAME_SHAPES,
  keysOf,
  LINE_ROLES,
  LOOK_NAMES,
  MAX_WORD_LENGTH,
  ROLE_TITLES,
  SHAPE_TITLES,
  SHAPED_TITLES,
  WORDS,
  type LookChoice,
  type OwnLook,
  type Word,
} from './look.ts';

const color = z
  .string()
  .regex(/^#[0-9a-fA-F]{6}$/, 'Expected a color with six hexadecimal digits, such as #003a70')
  .toLowerCase()
  .exactOptional();

// The dot separates the parts of a label. Persian, Indic scripts and emoji need the invisible joiners.
const word = z
  .string()
  .max(MAX_WORD_LENGTH)
  .refine(
    (text) => /^(?:\p{Join_Control}|[^\p{C}\p{Zl}\p{Zp}·])*$/u.test(text),
    'Expected one line of text without “·” or control characters',
  )
  .trim()
  .min(1, 'Expected some text');

/** A picture in which these read the same would hide which server or copy is in use. */
const OPPOSITES: readonly (readonly [inUse: readonly Word[], idle: readonly Word[]])[] = [
  [['Master'], ['Slave', 'Standby']],
  [
    ['read-write', 'running', 'mounted'],
    ['copy, no access', 'read-only', 'standby'],
  ],
];

/** An object with any of these keys. */
function entries<Key extends string>(keys: readonly Key[], valueOf: (key: Key) => z.ZodType): z.ZodObject {
  return withKeys(Object.fromEntries(keys.map((key) => [key, valueOf(key).exactOptional()])));
}

function withKeys(shape: z.ZodRawShape): z.ZodObject {
  const known = Object.keys(shape).map((key) => `"${key}"`);
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? `Unknown key ${JSON.stringify(issue.keys[0]?.slice(0, 40))}. Expected one of ${known.join(', ')}`
        : undefined,
  });
}

export const ownLookSchema = withKeys({
  base: z.enum(LOOK_NAMES),
  font: z
    .string()
    .regex(FONT_NAME, 'Expected the name of one font, in at most 40 letters, digits, spaces and hyphens')
    .exactOptional(),
  fontSize: z.number().min(FONT_SIZES.least).max(FONT_SIZES.most).exactOptional(),
  textColor: color,
  colors: entries(keysOf(ROLE_TITLES), (role) =>
    withKeys(role in LINE_ROLES ? { line: color } : { line: color, fill: color }),
  ).exactOptional(),
  shapes: entries(keysOf(SHAPED_TITLES), (type) =>
    z.enum(type === 'frame' ? FRAME_SHAPES : keysOf(SHAPE_TITLES)),
  ).exactOptional(),
  words: entries(Object.values(WORDS).flat(), () => word)
    .superRefine((words, context) => {
      const textOf = (usual: Word): string => ((words[usual] as string | undefined) ?? usual).toLowerCase();
      for (const [inUse, idle] of OPPOSITES) {
        for (const one of inUse) {
          const other = idle.find((usual) => textOf(usual) === textOf(one));
          const message = `“${one}” and “${other}” need different words`;
          if (other) context.addIssue({ code: 'custom', path: [other in words ? other : one], message });
        }
      }
    })
    .exactOptional(),
}) as unknown as z.ZodType<OwnLook>;

export const lookSchema: z.ZodType<LookChoice> = z.union([z.enum(LOOK_NAMES), ownLookSchema], {
  // A union would only say that the input is invalid.
  error: ({ input, errors }) => {
    const [issue] = (errors as readonly z.core.$ZodIssue[][])[typeof input === 'object' ? 1 : 0] ?? [];
    return [issue?.path.join('/'), issue?.message].filter(Boolean).join(': ');
  },
});
