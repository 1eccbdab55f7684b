import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { KOLAB_FIGURES, KOLAB_ORIGINALS, readKolabFixture } from '../tests/support/kolabGraphs.ts';
import { sharedPath, sharedSuite } from '../tests/support/shared.ts';
import { expect, test, type Workbench } from './workbench.ts';

/** For each template: boxes of its figure, and how many there are. */
const DRAWN = {
  'drbd-single-primary': [/^Data Disk, .*Secondary, in server-2/, 1],
  'drbd-cross-link': [/^Data Disk, .*Secondary/, 2],
  glusterfs: [/^GFS Mount,/, 2],
} as const;

async function expectImported(workbench: Workbench, dot: string, template: keyof typeof DRAWN): Promise<void> {
  await workbench
    .part(testIds.fileInput)
    .setInputFiles({ name: 'figure.gv', mimeType: 'text/plain', buffer: Buffer.from(dot) });
  const dialog = workbench.page.getByRole('dialog');
  await expect(dialog).toContainText('Recognized');
  await dialog.getByRole('button', { name: 'Replace design' }).click();
  const [label, count] = DRAWN[template];
  await expect(workbench.drawn(label)).toHaveCount(count);
}

test.describe('the fixtures of the Kolab diagrams are imported as designs', () => {
  for (const { template, fixture } of KOLAB_FIGURES) {
    test(fixture, async ({ workbench }) => {
      await expectImported(workbench, readKolabFixture(fixture), template);
    });
  }
});

const originals = sharedSuite('the DOT graphs of the Kolab documentation become designs', KOLAB_ORIGINALS);
test.describe(originals.title, () => {
  test.skip(originals.isSkipped, 'the Kolab graphs are missing');
  for (const { template, original } of KOLAB_FIGURES) {
    test(`${original}`, async ({ workbench }) => {
      await expectImported(workbench, readFileSync(sharedPath('seed', original), 'utf8'), template);
    });
  }
});
