import { useMemo } from 'react';
import { shownTitle, type Design } from '#core/model/design.ts';
import { MAX_LINK_LENGTH, MAX_LINKED_ELEMENTS, printDesignLink } from '#formats/link/designLink.ts';
import { quoteXml } from '#formats/xml.ts';
import { CopyButton, Row } from '../../components/ExportRow.tsx';
import { useEditor } from '../../state/store.ts';
import { viewQuery } from '../links/linkedView.ts';

/** The longest link, in characters, that is safe to share. Some mail and chat programs cut off longer ones. */
const SAFE_LENGTH = 2_000;

/** The share and embed links, which contain the design. Their length is shown, with a warning if they may be truncated. */
export function LinkRows({ design, isWanted }: { readonly design: Design; readonly isWanted: boolean }) {
  const fragment = useMemo(() => printDesignLink(design), [design]);
  const position = useEditor((state) => state.viewPosition);
  const link = new URL(`./${viewQuery(position)}#${fragment}`, location.href).href;
  const viewer = new URL(`view.html${viewQuery(position)}#${fragment}`, location.href).href;
  const embed = embedCode(
    new URL(`view.html${viewQuery(position, 'figure')}#${fragment}`, location.href).href,
    shownTitle(design),
  );
  const isTooLarge = link.length > MAX_LINK_LENGTH || Object.keys(design.elements).length > MAX_LINKED_ELEMENTS;
  return (
    <>
      <Row label="Link" hint="Contains the entire design. Anyone with the link can read it. It is not sent to a server">
        <span className="text-xs text-muted">{link.length.toLocaleString()} characters</span>
        <CopyButton name="link" text={link} disabled={isTooLarge} isWanted={isWanted} />
        {link.length > SAFE_LENGTH && (
          <p className="basis-full text-xs text-warn">
            {isTooLarge
              ? `Links with more than ${MAX_LINK_LENGTH.toLocaleString()} characters or ${MAX_LINKED_ELEMENTS.toLocaleString()} elements cannot be opened. Send the design file instead.`
              : 'Some email and chat applications truncate links of this length. To avoid this, send the design file.'}
          </p>
        )}
      </Row>
      <Row label="View-only link" hint="Shows the diagram, findings and simulation. Nothing is changed or saved">
        <CopyButton name="view-only link" text={viewer} disabled={isTooLarge} />
      </Row>
      <Row label="Embed" hint="HTML code that embeds the interactive diagram in your own page">
        <CopyButton name="embed code" text={embed} disabled={isTooLarge} />
      </Row>
    </>
  );
}

/** The HTML for an iframe with the URL. The frame may run scripts and open links, but cannot access the host page. */
export function embedCode(address: string, title: string): string {
  const sandbox = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';
  return `<iframe src="${quoteXml(address)}" title="${quoteXml(title)}" width="800" height="480" loading="lazy" sandbox="${sandbox}" style="border: 1px solid #ccc"></iframe>`;
}
