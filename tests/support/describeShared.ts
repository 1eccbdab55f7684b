import { describe } from 'vitest';
import { sharedSuite } from './shared.ts';

/** A suite whose tests all read these files of the shared material. Without them it is skipped, also with CI=true. */
export function describeShared(title: string, paths: readonly string[], body: () => void): void {
  const suite = sharedSuite(title, paths);
  describe.skipIf(suite.isSkipped)(suite.title, () => {
    body();
  });
}
