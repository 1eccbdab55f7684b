import type { NewId } from '#core/edits/edit.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { FILE_NOT_IMPORTED, type DesignOrigin } from '#core/model/imported.ts';
import type { Remark } from '#formats/config/source.ts';
import { FORMAT_NAMES, type Format, type ConfigDocument } from '#import/config/formats.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import { makeNamesUnique } from '#import/config/makeNamesUnique.ts';
import { configImporters, createContext } from '#kinds/configImporters.ts';
import { IMPORT_PHASES, type ImportSteps } from '#kinds/contract/configImporter.ts';

/** The parts of a design that configuration files describe. */
export interface MergedConfig {
  readonly title: string;
  readonly targetOs: TargetOs;
  readonly imported: DesignOrigin;
  readonly elements: readonly ElementBase[];
  /** Lets the kinds review the design that has these elements. Returns the final elements, and all remarks. */
  readonly review: (design: Parameters<NonNullable<ImportSteps['review']>>[0]) => ReturnType<ConfigDraft['finish']>;
}

/**
 * Merges parsed files into elements: first the hosts, then the storage, then what uses it. Each gap becomes a finding.
 *
 * @throws ConfigError
 */
export function mergeConfig(
  parsed: readonly ConfigDocument[],
  gaps: readonly Remark[],
  newId: NewId,
  targetOs: TargetOs | undefined,
): MergedConfig {
  const context = createContext(parsed, newId, targetOs);
  const { draft, documents, hosts } = context;
  const steps = configImporters.map((importer) => importer.start(context));
  for (const phase of IMPORT_PHASES) for (const kind of steps) kind[phase]?.();
  makeNamesUnique(
    draft,
    configImporters.flatMap(({ uniqueFields = [] }) => uniqueFields),
  );
  const sources = documents(...(Object.keys(FORMAT_NAMES) as Format[])).flatMap((document) => {
    const host = hosts.findOf(document)?.hostName ?? document.host;
    return host ? [document.format, `${document.format}@${host.slice(0, 300)}`] : [document.format];
  });
  const [main] = configImporters.flatMap(({ mainType }) => (mainType ? draft.all(mainType) : []));
  // A file that was not read has no element of its own.
  const owner = main ?? draft.finish().elements[0];
  if (owner) for (const { at, message } of gaps) draft.mistake(owner, FILE_NOT_IMPORTED, at, message);
  return {
    elements: draft.finish().elements,
    review: (design) => {
      for (const kind of steps) kind.review?.(design);
      return draft.finish();
    },
    title: main && main.name !== 'Cluster' ? main.name : 'Imported configuration',
    targetOs: context.targetOs,
    imported: {
      sources: [...new Set(sources)],
      keepsStatements: true,
      ...(!context.isTargetOsKnown && { targetOsUnknown: true }),
    },
  };
}
