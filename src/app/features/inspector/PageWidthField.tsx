import { useId, useState } from 'react';
import { PAGE_WIDTHS } from '#core/model/design.ts';
import { fail, succeed } from '#core/result.ts';
import { patchShownView, useShownView } from '../../state/shownView.ts';
import { commit } from '../../state/store.ts';
import { FieldRow } from './FieldRow.tsx';
import { LabeledSelect } from './LabeledSelect.tsx';
import { TextBox } from './TextBox.tsx';

const { page, slide, least, most } = PAGE_WIDTHS;
const OPTIONS = {
  any: 'Any',
  page: `A4 or Letter (${page} mm)`,
  slide: `Slide (${slide} mm)`,
  custom: 'Custom',
} as const;
const WIDTHS = { any: undefined, page, slide } as const;

function setPageWidth(pageWidth: number | undefined, key?: string): void {
  commit('Change page width', (design) => patchShownView(design, { pageWidth }), key);
}

/** The width for which the shown view is laid out. */
export function PageWidthField() {
  const [id, { pageWidth }] = [useId(), useShownView()];
  const [isCustom, setCustom] = useState(false);
  const usual = isCustom ? undefined : (['any', 'page', 'slide'] as const).find((one) => WIDTHS[one] === pageWidth);
  return (
    <>
      <LabeledSelect
        label="Page width"
        value={usual ?? 'custom'}
        options={OPTIONS}
        onChoose={(choice: keyof typeof OPTIONS) => {
          setCustom(choice === 'custom');
          if (choice !== 'custom') setPageWidth(WIDTHS[choice]);
        }}
      />
      {usual === undefined && (
        <FieldRow id={id} label="Width in millimeters" note={undefined}>
          <TextBox
            id={id}
            stored={String(pageWidth ?? '')}
            accept={(text) => {
              const width = Number(text.replace(/mm\s*$/, '').replace(',', '.'));
              if (!(width >= least && width <= most)) return fail(`Enter a number from ${least} to ${most}.`);
              setCustom(true);
              setPageWidth(width, 'pageWidth');
              return succeed(String(width));
            }}
          />
        </FieldRow>
      )}
    </>
  );
}
