import { sectionsOf, type DocumentSettings } from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { commit } from '../../state/store.ts';

const DEFAULTS: Required<DocumentSettings> = {
  customer: '',
  author: '',
  revision: '',
  paper: 'a4',
  sections: sectionsOf(),
  ownSections: [],
  omittedFindings: [],
};

/** Changes settings of the document as one undo step. Defaults are not stored. */
export function storeSettings(label: string, change: DocumentSettings, coalesceKey?: string): void {
  commit(
    label,
    (design) => {
      const { document, ...rest } = design;
      const kept = Object.entries({ ...document, ...change }).filter(
        ([key, value]) => !isSameValue(value, DEFAULTS[key as keyof DocumentSettings]),
      );
      const next = kept.length === 0 ? rest : { ...rest, document: Object.fromEntries(kept) };
      return isSameValue(next, design) ? design : next;
    },
    coalesceKey,
  );
}
