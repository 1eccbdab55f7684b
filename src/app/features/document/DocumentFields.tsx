import { useId } from 'react';
import {
  DOCUMENT_SECTIONS,
  PAPER_SIZES,
  SECTION_IDS,
  sectionsOf,
  type DocumentSection,
  type DocumentSettings,
  type PaperSize,
} from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed } from '#core/result.ts';
import { commit } from '../../state/store.ts';
import { FieldRow } from '../inspector/FieldRow.tsx';
import { LabeledSelect } from '../inspector/LabeledSelect.tsx';
import { TextBox } from '../inspector/TextBox.tsx';

const FACTS = [
  ['customer', 'Customer'],
  ['author', 'Author'],
  ['revision', 'Revision'],
] as const;

const DEFAULTS: Required<DocumentSettings> = {
  customer: '',
  author: '',
  revision: '',
  paper: 'a4',
  sections: sectionsOf(),
};

/** The settings of the design document. */
export function DocumentFields({ settings = {} }: { readonly settings: DocumentSettings | undefined }) {
  const id = useId();
  const chosen = sectionsOf(settings);
  const choose = (section: DocumentSection, isOn: boolean): void =>
    store(`${isOn ? 'Show' : 'Hide'} “${DOCUMENT_SECTIONS[section]}” in the document`, {
      sections: SECTION_IDS.filter((one) => (one === section ? isOn : chosen.includes(one))),
    });
  return (
    <div className="flex flex-col gap-2.5">
      {FACTS.map(([key, label]) => (
        <FieldRow key={key} id={`${id}-${key}`} label={label} note={undefined}>
          <TextBox
            id={`${id}-${key}`}
            stored={settings[key] ?? ''}
            accept={(text) => {
              if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
              store(`Set the ${key} of the document`, { [key]: text.trim() }, `document ${key}`);
              return succeed(text.trim());
            }}
          />
        </FieldRow>
      ))}
      <LabeledSelect
        label="Paper size"
        value={settings.paper ?? DEFAULTS.paper}
        options={{ a4: PAPER_SIZES.a4.label, letter: PAPER_SIZES.letter.label }}
        onChoose={(paper: PaperSize) => store(`Set paper size to ${PAPER_SIZES[paper].label}`, { paper })}
      />
      <fieldset>
        <legend className="mb-1 text-sm text-muted">Sections</legend>
        {SECTION_IDS.map((section) => (
          <label key={section} className="flex min-h-7 items-center gap-2 text-sm max-lg:min-h-9">
            <input
              type="checkbox"
              checked={chosen.includes(section)}
              disabled={isSameValue(chosen, [section])}
              onChange={(event) => choose(section, event.target.checked)}
            />
            {DOCUMENT_SECTIONS[section]}
          </label>
        ))}
      </fieldset>
    </div>
  );
}

/** Changes settings as one undo step. Defaults are not stored. */
function store(label: string, change: DocumentSettings, coalesceKey?: string): void {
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
