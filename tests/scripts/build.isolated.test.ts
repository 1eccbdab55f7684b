import { expect, test, vi } from 'vitest';
import { build } from '../../scripts/build.mjs';
import { runTool } from '../../scripts/run.mjs';

vi.mock('../../scripts/run.mjs', () => ({ runTool: vi.fn(async () => ({ code: 0, output: '' })) }));

test('Vite builds for production whatever NODE_ENV is', async () => {
  vi.stubEnv('NODE_ENV', 'development');
  vi.spyOn(console, 'log').mockReturnValue();
  await build();
  expect(vi.mocked(runTool).mock.calls.map((call) => call[2].env.NODE_ENV)).toEqual(['production', 'production']);
});
