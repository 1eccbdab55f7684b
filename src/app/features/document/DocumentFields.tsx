import { useId } from 'react';
import { PAPER_SIZES, type DocumentSettings, type PaperSize } from '#core/model/documentSettings.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed } from '#core/result.ts';
import { FieldRow } from '../inspector/FieldRow.tsx';
import { LabeledSelect } from '../inspector/LabeledSelect.tsx';
import { TextBox } from '../inspector/TextBox.tsx';
import { storeSettings } from './storeSettings.ts';

const FACTS = [
  ['customer', 'Customer'],
  ['author', 'Author'],
  ['revision', 'Revision'],
] as const;

/** The facts on the cover of the design document, and its paper. */
export function DocumentFields({ settings = {} }: { readonly settings: DocumentSettings | undefined }) {
  const id = useId();
  return (
    <div className="@container flex flex-col gap-2">
      {FACTS.map(([key, label]) => (
        <FieldRow key={key} id={`${id}-${key}`} label={label} note={undefined}>
          <TextBox
            id={`${id}-${key}`}
            stored={settings[key] ?? ''}
            accept={(text) => {
              if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
              storeSettings(`Set the ${key} of the document`, { [key]: text.trim() }, `document ${key}`);
              return succeed(text.trim());
            }}
          />
        </FieldRow>
      ))}
      <LabeledSelect
        label="Paper size"
        value={settings.paper ?? 'a4'}
        options={{ a4: PAPER_SIZES.a4.label, letter: PAPER_SIZES.letter.label }}
        onChoose={(paper: PaperSize) => storeSettings(`Set paper size to ${PAPER_SIZES[paper].label}`, { paper })}
      />
    </div>
  );
}
