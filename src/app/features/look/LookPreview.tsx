import { useEffect, useId, useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import type { LookChoice } from '#core/model/look.ts';
import type { Result } from '#core/result.ts';
import type { SvgImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { elementCount } from '../../state/elementCount.ts';
import { useShownView } from '../../state/shownView.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { svgOf } from '../diagram/svgOf.ts';
import { SvgPreview } from '../export/SvgPreview.tsx';

/** A larger design would be slow to follow the color picker, and too small to judge. */
const MAX_ELEMENTS = 200;

/** The view on the screen in a look, as it is exported. An empty or large design gives way to a template. The picture stays while there is no valid look. */
export function LookPreview({ design, look }: { readonly design: Design; readonly look: LookChoice | undefined }) {
  const [asker, shown, style] = [useId(), useShownView(), useDiagramStyle((state) => state.style)];
  const count = elementCount(design);
  const isSample = count === 0 || count > MAX_ELEMENTS;
  const subject = useMemo(() => (isSample && engine.fromTemplate('drbd-single-primary')) || design, [isSample, design]);
  const [image, setImage] = useState<Result<SvgImage, string>>();
  useEffect(() => {
    if (look === undefined) return undefined;
    let isWanted = true;
    const options = { style, theme: 'light', view: isSample ? subject.view : shown, hasBadges: false } as const;
    void svgOf(engine.analyze({ ...subject, look }), options, asker).then((result) => isWanted && setImage(result));
    return () => {
      isWanted = false;
    };
  }, [subject, isSample, shown, style, look, asker]);
  const notes = [
    isSample && 'The preview shows a template.',
    style === 'workbench' && 'Workbench takes the font and the colors. The rest applies to the Graphviz style.',
  ];
  return (
    <figure>
      <div className="grid h-[38vh] grid-rows-1 rounded-lg border border-line bg-white p-2">
        {image === undefined && <Skeleton label="Drawing the preview" />}
        {image?.ok === false && <p className="place-self-center text-black">{image.error}</p>}
        {image?.ok === true && <SvgPreview svg={image.value.text} alt="Preview of the look" />}
      </div>
      <figcaption className="mt-1 text-xs text-muted">{notes.filter(Boolean).join(' ')}</figcaption>
    </figure>
  );
}
