import type { Design } from '../../src/core/model/design.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { bundleFiles } from '../integration/offline/validateBundle.ts';

/** The findings that block the bundle. */
export function blockingFindings(design: Design): readonly Finding[] {
  return engine.analyze(design).findings.filter(isBlocking);
}

/** The text of all bundle files whose path matches. */
export function bundleText(design: Design, path: RegExp): string {
  return bundleFiles(design)
    .filter((file) => path.test(file.path))
    .map(({ text }) => text)
    .join('\n');
}
