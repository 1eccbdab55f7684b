import { Copy } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { succeed, type Result } from '#core/result.ts';
import { printImage, type SvgImage } from '#diagram/image/printImage.ts';
import type { Figure } from '#figures/figure.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { copyAsPng } from '../../commands/copyAsPng.ts';
import { DownloadButton, Row } from '../../components/ExportRow.tsx';
import { Button } from '../../ui/Button.tsx';
import { pngOf } from '../diagram/pngOf.ts';
import { layOut } from '../diagram/svgOf.ts';
import { SvgPreview } from '../export/SvgPreview.tsx';

const LOOK = { style: 'workbench', theme: 'light' } as const;
const PNG_SCALE = 3;

/** The figure of the changes, as it is copied and downloaded. */
export function ChangeFigure({ figure, design }: { readonly figure: Figure; readonly design: Design }) {
  const [last, setLast] = useState<{ readonly figure: Figure; readonly image: Result<SvgImage, string> }>();
  useEffect(() => {
    let isWanted = true;
    void layOut(figure, LOOK.theme, 'changes').then((laidOut) => {
      if (!isWanted) return;
      setLast({
        figure,
        image: laidOut.ok ? succeed(printImage(laidOut.value.layout, figure.diagram, LOOK)) : laidOut,
      });
    });
    return () => {
      isWanted = false;
    };
  }, [figure]);
  if (last?.figure !== figure) return <p className="text-sm text-muted">Drawing the figure…</p>;
  if (!last.image.ok) return <p className="text-sm text-bad">{last.image.error}</p>;
  const image = last.image.value;
  return (
    <div>
      <Row label="Figure" hint="Copied as PNG and downloaded as SVG">
        <Button aria-label="Copy figure" onClick={() => void copyAsPng(() => pngOf(image, undefined, PNG_SCALE))}>
          <Copy aria-hidden="true" size={14} /> Copy
        </Button>
        <DownloadButton
          name="figure"
          onClick={() => downloadFile(`${downloadStem(design.title)}-changes.svg`, image.text, 'image/svg+xml')}
        />
      </Row>
      <div className="mx-auto rounded-md border border-line bg-white p-2" style={{ maxWidth: image.width }}>
        <SvgPreview svg={image.text} alt="Diagram with the changes marked" />
      </div>
    </div>
  );
}
