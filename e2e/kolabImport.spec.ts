import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { everyNth, sample } from '../tests/support/full.ts';
import { hasShared, sharedPath } from '../tests/support/shared.ts';
import { expect, test } from './workbench.ts';

test.describe('the DOT graphs of the Kolab documentation become designs', () => {
  const seeds = [
    ['drbd-master-slave.gv', /^Data Disk, .*Secondary, in server-2/, 1],
    ['drbd-cross-link.gv', /^Data Disk, .*Secondary/, 2],
    ['glusterfs.gv', /^GFS Mount,/, 2],
  ] as const;
  test.skip(() => !seeds.every(([file]) => hasShared('seed', file)), 'the Kolab graphs are missing');
  for (const [file, label, count] of sample(seeds, everyNth(3))) {
    test(file, async ({ workbench, page }) => {
      const path = sharedPath('seed', file);
      await workbench
        .part(testIds.fileInput)
        .setInputFiles({ name: file, mimeType: 'text/plain', buffer: readFileSync(path) });
      const dialog = page.getByRole('dialog');
      await expect(dialog).toContainText('Recognized');
      await dialog.getByRole('button', { name: 'Replace design' }).click();
      await expect(workbench.drawn(label)).toHaveCount(count);
    });
  }
});
