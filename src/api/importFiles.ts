import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { importConfig, mistakesIn, type ConfigImport } from '#engine/importConfig.ts';
import { decodeConfigFiles } from '#platform/decodeConfigFiles.ts';
import { QuorateError } from './errors.ts';
import { loadInput } from './loadInput.ts';
import type { ConfigFile, Import } from './types.ts';

/** Builds a design from configuration files. */
export function importConfigFiles(files: readonly ConfigFile[]): Import {
  const { design, remarks, secrets, skipped, lines } = readConfigFiles(files);
  return {
    design: loadInput(printDesign(design)),
    mistakes: [...mistakesIn(design)],
    remarks: [...remarks],
    secrets: [...secrets],
    skipped: skipped.map(({ place }) => place),
    lines: [...lines],
  };
}

/** Like `importConfigFiles`, but returns the engine's own types. */
export function readConfigFiles(files: readonly ConfigFile[]): ConfigImport {
  const texts = decodeConfigFiles(
    files.map(({ path, content }) => ({
      name: path,
      bytes: typeof content === 'string' ? new TextEncoder().encode(content) : content,
      isFound: false,
    })),
  );
  const result = texts.ok ? importConfig(texts.value, { newId: sequentialIds() }) : texts;
  if (!result.ok) throw new QuorateError('invalid-input', result.error);
  return result.value;
}
