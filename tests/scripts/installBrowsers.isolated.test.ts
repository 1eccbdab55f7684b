import { expect, test, vi } from 'vitest';
import { installBrowser } from '../../scripts/installBrowsers.mjs';
import { run } from '../../scripts/run.mjs';

vi.mock('../../scripts/run.mjs', () => ({ run: vi.fn(async () => ({ code: 0, output: 'Chromium 1.0' })) }));
vi.mock('../../scripts/findBrowser.mjs', () => ({ findBrowser: () => 'chrome' }));

test.each([
  ['win32', 0],
  ['darwin', 1],
])('on %s, the search for a browser starts it %i times', async (platform, starts) => {
  vi.mocked(run).mockClear();
  vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  expect(await installBrowser()).toBe('chrome');
  expect(run).toHaveBeenCalledTimes(starts);
});
