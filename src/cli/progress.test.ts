import { expect, test } from 'vitest';
import { createStatusLine } from './progress.ts';

function outputOf(isTTY: boolean, term: string, task = 'Checking') {
  const written: string[] = [];
  const line = createStatusLine(() => ({ isTTY, columns: 20, write: (text) => written.push(text) }), term);
  for (const done of [0.5, 0.501, 1]) line.show(task, done);
  line.clear();
  line.clear();
  return written;
}

test('a terminal gets each new percentage once, and the line is erased at the end', () => {
  expect(outputOf(true, 'xterm')).toEqual(['\r\x1b[KChecking... 50%', '\r\x1b[KChecking... 100%', '\r\x1b[K']);
});

test('a pipe and a terminal without cursor control get nothing', () => {
  expect([...outputOf(false, 'xterm'), ...outputOf(true, 'dumb')]).toEqual([]);
});

test('a file name can neither wrap the line nor control the terminal', () => {
  expect(outputOf(true, 'xterm', 'Reading \x1b[2Ja-very-long-name')[0]).toBe('\r\x1b[KReading  [2Ja-very-');
});
