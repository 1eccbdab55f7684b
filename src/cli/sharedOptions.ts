import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import { choice, flag, list, text, type Option } from './options.ts';

export const OUTPUT: Option<string> = text('FILE', 'Write to this file.');
export const TEXT_OR_JSON: Option<'text' | 'json'> = choice(['text', 'json'], 'Set the format (default: text).');
export const REPAIRED: Option<true> = flag('Start without the faults that an imported status shows.');
export const FAIL: Option<readonly string[]> = list('NAME,…', 'Fail these elements, in order.');
export const ISOLATE: Option<readonly string[]> = list(
  'NAME[,NAME]',
  'First cut a running server or location off from the network, or two from each other.',
);
export const LOOK: Option<string> = text('modern|kolab|FILE', 'Use this look; FILE is a look file or DOT.');
export const FONT: Option<string> = text('FILE', 'Add a TrueType, OpenType or WOFF2 font.');

const SYSTEMS = Object.keys(TARGET_OS) as [TargetOs, ...TargetOs[]];
export const OS: Option<TargetOs> = {
  ...choice(SYSTEMS, `Replace the OS with one of ${SYSTEMS.join(', ')}.`),
  value: 'OS',
};
