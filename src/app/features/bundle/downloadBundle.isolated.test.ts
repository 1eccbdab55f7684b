import { expect, test, vi } from 'vitest';
import { fail, succeed } from '#core/result.ts';
import { engine } from '#engine/engine.ts';
import { downloadBundle } from './downloadBundle.ts';

const { zip, downloadFile } = vi.hoisted(() => ({ zip: vi.fn(), downloadFile: vi.fn() }));
vi.mock('#figures/layOutFigure.ts', () => ({ layOutInAnyStyle: async () => fail('There is no diagram.') }));
vi.mock('./service/bundleService.ts', () => ({ bundleService: { zip } }));
vi.mock('#platform/files.ts', () => ({ downloadFile }));

test('a design that was changed while its bundle is being packed gets a bundle of its own', async () => {
  zip.mockImplementation(async () => succeed({ bytes: new Uint8Array(), count: 1 }));
  const before = engine.newDesign('Before');
  const download = downloadBundle(before);
  void downloadBundle(before);
  void downloadBundle(engine.newDesign('After'));
  await download;
  expect(downloadFile.mock.calls.map(([name]) => name)).toEqual(['before.zip', 'after.zip']);
});
