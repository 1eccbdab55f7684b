import { Copy } from 'lucide-react';
import type { Design } from '#core/model/design.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { copyAsPng } from '../../commands/copyAsPng.ts';
import { DownloadButton, Row } from '../../components/ExportRow.tsx';
import type { DescribedDifferences } from '../../state/jobs/describeDifferences.ts';
import { Button } from '../../ui/Button.tsx';
import { pngOf } from '../diagram/pngOf.ts';
import { SvgPreview } from '../export/SvgPreview.tsx';

const PNG_SCALE = 3;

/** The figure of the changes, as it is copied and downloaded. */
export function ChangeFigure({
  drawn,
  design,
}: {
  readonly drawn: DescribedDifferences['image'];
  readonly design: Design;
}) {
  if (!drawn.ok) return <p className="text-sm text-bad">{drawn.error}</p>;
  const image = drawn.value;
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
