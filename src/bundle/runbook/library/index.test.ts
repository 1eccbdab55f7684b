import { expect, test } from 'vitest';
import { RUNBOOK_LIBRARY, SECRETS_FOLDER, STATE_FOLDER } from './index.ts';

test('the shell library uses the folders that the generated pages name', () => {
  expect(RUNBOOK_LIBRARY).toContain(`\nSECRETS=\${QUORATE_SECRETS:-${SECRETS_FOLDER}}\n`);
  expect(RUNBOOK_LIBRARY).toContain(`\nSTATE=\${QUORATE_STATE:-${STATE_FOLDER}}\n`);
});
