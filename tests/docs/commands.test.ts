import { test } from 'vitest';
import { loadCommands } from '#cli/run.ts';
import { expectGeneratedPart } from './manual.ts';
import { printCommands } from './printCommands.ts';

test('docs/reference/cli.md has every command and option; npm run docs updates it', async () => {
  await expectGeneratedPart('reference/cli.md', printCommands(await loadCommands()));
});
