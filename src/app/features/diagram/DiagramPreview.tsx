import { useEffect, useId, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Result } from '#core/result.ts';
import type { SvgImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { chosenStyle } from '../../state/diagramStyle.ts';
import { isSmall } from '../../state/isSmall.ts';
import { useTheme } from '../../state/theme.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { svgOf } from './svgOf.ts';

/** A static diagram of a design that is not open, in the style in which it will open. `only` restricts it to these elements. */
export function DiagramPreview({
  design,
  only,
}: {
  readonly design: Design;
  readonly only?: readonly ElementId[] | undefined;
}) {
  const [theme, asker] = [useTheme(), useId()];
  const [image, setImage] = useState<Result<SvgImage, string>>();
  useEffect(() => {
    let isWanted = true;
    // Badges need a check of the whole design.
    void svgOf(engine.analyze(design), { style: chosenStyle(), theme, only, hasBadges: isSmall(design) }, asker).then(
      (result) => {
        if (isWanted) setImage(result);
      },
    );
    return () => {
      isWanted = false;
    };
  }, [design, only, theme, asker]);
  return (
    <div className="grid h-72 shrink-0 grid-rows-1 rounded-lg border border-line p-1">
      {image === undefined && <Skeleton label="Drawing the diagram" />}
      {image?.ok === false && <p className="place-self-center text-muted">{image.error}</p>}
      {image?.ok === true && (
        <img
          alt="Diagram"
          src={`data:image/svg+xml,${encodeURIComponent(image.value.text)}`}
          className="size-full object-scale-down"
        />
      )}
    </div>
  );
}
