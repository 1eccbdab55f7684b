import { useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { MAX_LINK_LENGTH, MAX_LINKED_ELEMENTS, printDesignLink } from '#formats/link/designLink.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { CopyButton, Row, Tick } from '../../components/ExportRow.tsx';
import { useEditor } from '../../state/store.ts';
import { viewQuery } from '../links/linkedView.ts';

/** The longest link, in characters, that is safe to share. Some mail and chat programs cut off longer ones. */
const SAFE_LENGTH = 2_000;

/** The link that contains the design. Its length is shown, with a warning if it may be truncated. */
export function LinkRows({ design, isWanted }: { readonly design: Design; readonly isWanted: boolean }) {
  const fragment = useMemo(() => printDesignLink(withoutSecrets(design, engine.catalog)), [design]);
  const position = useEditor((state) => state.viewPosition);
  const [isReadOnly, setReadOnly] = useState(false);
  const link = new URL(`${isReadOnly ? 'view.html' : './'}${viewQuery(position)}#${fragment}`, location.href).href;
  const isTooLarge = link.length > MAX_LINK_LENGTH || Object.keys(design.elements).length > MAX_LINKED_ELEMENTS;
  return (
    <Row
      label="Link to the whole design"
      hint="Anyone who has it can read all views, addresses, notes and what is hidden. It is not sent to a server"
    >
      <span className="text-xs text-muted">{link.length.toLocaleString()} characters</span>
      <Tick label="Open read-only" checked={isReadOnly} onChange={setReadOnly} />
      <CopyButton name="link" text={link} disabled={isTooLarge} isWanted={isWanted} />
      {link.length > SAFE_LENGTH && (
        <p className="basis-full text-xs text-warn">
          {isTooLarge
            ? `Links with more than ${MAX_LINK_LENGTH.toLocaleString()} characters or ${MAX_LINKED_ELEMENTS.toLocaleString()} elements cannot be opened. Send the design file instead.`
            : 'Some email and chat applications truncate links of this length. To avoid this, send the design file.'}
        </p>
      )}
    </Row>
  );
}
