import type { ViewSettings } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { LookChoice } from '#core/model/look.ts';
import { lookOf } from '#diagram/model/lookOf.ts';
import type { DocsView } from '#diagram/model/projectDocs.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';

export type { DocsView };

/** Fills in the defaults of the docs style where the author has made no choice. `indexes` together cover the design. */
export function docsViewOf(
  kinds: readonly Kind[],
  { hiddenLayers, shownLayers, direction, autoDirection }: ViewSettings,
  indexes: readonly DesignIndex[],
  look: LookChoice,
): DocsView {
  const { isBrief } = lookOf(look);
  const byDefault = kinds
    .flatMap((kind) => kind.layers)
    .filter(({ id }) => shownLayers !== undefined && !shownLayers.includes(id) && !hiddenLayers.includes(id))
    .filter(
      ({ inDocs = true }) => !indexes.some((index) => (typeof inDocs === 'boolean' ? inDocs : inDocs(index, isBrief))),
    );
  return {
    hiddenLayers: [...hiddenLayers, ...byDefault.map(({ id }) => id)],
    isBrief,
    direction: autoDirection === true ? 'TB' : direction,
  };
}

/** The indexes of the independent groups, which outlast edits of other groups. */
export function indexesOf({ groups }: Analysis): DesignIndex[] {
  return groups.map((group) => group.index);
}
