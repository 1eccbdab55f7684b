import { Inflate } from 'fflate';
import { vi } from 'vitest';

/** Runs `read` and returns how many compressed bytes it passed to the decompressor. */
export function countInflated(read: () => void): number {
  const push = vi.spyOn(Inflate.prototype, 'push');
  try {
    read();
    return push.mock.calls.reduce((sum, [chunk]) => sum + chunk.length, 0);
  } finally {
    push.mockRestore();
  }
}
