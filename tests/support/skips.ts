import { appendFileSync } from 'node:fs';

/** Says why tests are skipped. `npm test` collects the reasons and prints each once in its summary. */
export function noteSkip(reason: string): void {
  const log = process.env['QUORATE_SKIP_LOG'];
  if (log === undefined) console.warn(`Skipped: ${reason}`);
  else appendFileSync(log, `${reason}\n`);
}
