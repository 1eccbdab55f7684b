import { useMemo, useRef, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { hasSourceText, keptValuesOf, removeSourceText } from '#engine/keptValues.ts';
import { KeptValueList } from '../../components/KeptValueList.tsx';
import { commit, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';

/** Shows the text kept from imported files, which downloads and share links will contain. */
export function ImportedText({ design }: { readonly design: Design }) {
  const values = useMemo(() => keptValuesOf(design), [design]);
  const isReadOnly = useEditor((state) => Boolean(state.readOnly));
  const hasLines = hasSourceText(design);
  const [wereRemoved, setWereRemoved] = useState(false);
  const hadLines = hasLines || wereRemoved;
  const status = useRef<HTMLParagraphElement>(null);
  const removeLines = (): void => {
    setWereRemoved(true);
    commit('Remove source lines', removeSourceText);
    // The clicked button is about to be removed, so move the focus to the status.
    status.current?.focus();
  };
  if (values.length === 0 && !hadLines) return null;
  return (
    <section className="mb-4 flex flex-col gap-1.5 text-sm">
      <h3 className="text-xs font-semibold text-muted">Free-text values kept ({values.length})</h3>
      {values.length > 0 && (
        <>
          <p>
            The design file, links, images with an embedded design and the bundle contain these values. Check them for
            secrets that Quorate has not recognized, and change those in the inspector.
          </p>
          <KeptValueList values={values} />
        </>
      )}
      {hadLines && (
        <div className="flex items-center justify-between gap-3">
          <p ref={status} tabIndex={-1}>
            {hasLines
              ? 'The design stores the lines that it was imported from, with their original values.'
              : 'Removed the source lines.'}
          </p>
          {hasLines && !isReadOnly && (
            <Button className="shrink-0" onClick={removeLines}>
              Remove source lines
            </Button>
          )}
        </div>
      )}
    </section>
  );
}
