import { collectConfigs } from '../../src/bundle/files/collectConfigs.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { hostNames } from '../../src/engine/designFiles.ts';
import { engine } from '../../src/engine/engine.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { generators } from '../../src/kinds/generators.ts';

/** The import of the files that a design generates, optionally with the output of a status command. */
export function importOf(design: Design, status?: string): Design | undefined {
  const { view, index } = engine.analyze(design);
  const fragments = generators.flatMap((kind) => kind.configs(view));
  const files = collectConfigs(fragments, hostNames(index))
    .filter(({ path }) => /^(?:hosts|cluster|gluster)\//.test(path))
    .map(({ path, lines }) => ({ name: path, text: lines.map(({ text }) => text).join('\n'), isFound: true }));
  const given = status === undefined ? files : [...files, { name: 'status', text: status }];
  const result = importConfig(given, { newId: sequentialIds(), targetOs: design.targetOs });
  // Files that describe no storage and no cluster are refused.
  return result.ok ? { ...result.value.design, profile: design.profile } : undefined;
}
