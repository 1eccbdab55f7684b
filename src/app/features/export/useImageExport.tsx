import { Copy, Download } from 'lucide-react';
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { printDesign } from '#core/model/printDesign.ts';
import type { Result } from '#core/result.ts';
import { printDrawio, printPlacedDot, type SvgImage } from '#diagram/image/printImage.ts';
import { misfitOf } from '#diagram/model/page.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureIn } from '#figures/figure.ts';
import { imageTag } from '#formats/imageTag.ts';
import { downloadFile } from '#platform/files.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { copyAsPng } from '../../commands/copyAsPng.ts';
import { CopyButton, DownloadButton, Row, Tick } from '../../components/ExportRow.tsx';
import { notify } from '../../state/store.ts';
import { waitFor } from '../../state/waitFor.ts';
import { Button } from '../../ui/Button.tsx';
import { PNG_SCALES, pngOf } from '../diagram/pngOf.ts';
import { layOut, svgOf, type ImageOptions } from '../diagram/svgOf.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import type { DiagramScope } from './diagramScope.tsx';
import { downloadFigures } from './downloadFigures.ts';
import { fileStem } from './fileStem.ts';
import { useImageContent } from './imageContent.ts';
import { PageFit } from './PageFit.tsx';
import { SvgPreview } from './SvgPreview.tsx';

const PAPER = { light: 'bg-white', dark: 'bg-[#10151c]' };
/** A checkerboard that indicates transparency. */
const SQUARES = {
  light: 'bg-[repeating-conic-gradient(#e6e9ee_0_25%,#ffffff_0_50%)] bg-size-[16px_16px]',
  dark: 'bg-[repeating-conic-gradient(#232932_0_25%,#10151c_0_50%)] bg-size-[16px_16px]',
};

const EMBEDDED =
  'SVG and PNG files contain the whole design, including fence (IPMI) addresses, notes and all that is hidden. Anyone who has the file can read it.';
const NOT_EMBEDDED = 'The files hold only what the picture shows. To edit the design later, keep its design file.';

/** The parts of the Export dialog that show or depend on the image. */
interface ImageExport {
  readonly preview: ReactNode;
  readonly svgRow: ReactNode;
  readonly options: ReactNode;
  readonly otherRows: ReactNode;
}

/** Renders the image with the options that the user chooses. */
export function useImageExport({ analysis, view, only }: DiagramScope, choice: DiagramAppearance): ImageExport {
  const [scale, setScale] = useState(2);
  const [isTransparent, setTransparent] = useState(false);
  const [hasTitle, setTitle] = useState(false);
  const [hasLegend, setLegend] = useState(false);
  // Never remembered, so that each image that holds the design was asked for.
  const [embedsDesign, setEmbedsDesign] = useState(false);
  const { hasBadges } = useImageContent();
  const background = isTransparent ? 'transparent' : 'theme';
  const latest = useSvgImage(analysis, { ...choice, view, background, only, hasTitle, hasLegend, hasBadges });
  const svgImage = latest?.drawn.ok ? latest.drawn.value : undefined;
  const isOld = latest?.isOld !== false;
  const name = fileStem(analysis.design, only, view);
  const isWhole = (only ?? view.selection) === undefined;
  // An image of part of the diagram does not embed the design, so it discloses only what it shows.
  const held = embedsDesign && isWhole ? withoutSecrets(analysis.design, engine.catalog) : undefined;
  const svg = useMemo(
    () => (svgImage && held ? svgImage.withDesign(printDesign(held)) : (svgImage?.text ?? '')),
    [svgImage, held],
  );
  const embedCode = useMemo(
    () => (svgImage ? imageTag(svgImage.text, svgImage.width, svgImage.height, svgImage.title) : ''),
    [svgImage],
  );
  const savePng = (image: SvgImage): void =>
    waitFor(
      'Painting the PNG',
      () => pngOf(image, held, scale),
      (png) => downloadFile(`${name}.png`, png, 'image/png'),
    );
  const saveAs = async (extension: string, type: string, print: typeof printDrawio): Promise<void> => {
    const laidOut = await layOut(figureIn(engine, analysis, { style: choice.style, view, only }), choice.theme);
    if (!laidOut.ok) return notify(laidOut.error, 'bad');
    const { layout, diagram } = laidOut.value;
    downloadFile(`${name}.${extension}`, print(layout, diagram, choice), type);
  };
  const surface = (isTransparent ? SQUARES : PAPER)[choice.theme];
  const isWorkbench = choice.style === 'workbench';
  const isMissing = !svgImage || isOld;
  const misfit = svgImage && misfitOf(svgImage, view.pageWidth);
  const reopens = held ? '; can be reopened in Quorate' : '';
  const preview = (
    <div className={`h-56 rounded-md border border-line p-2 ${svgImage ? surface : ''}`}>
      {svgImage && <SvgPreview svg={svgImage.text} alt="Preview of the exported diagram" />}
      {!latest && <p className="text-sm text-muted">Rendering the image…</p>}
      {latest?.drawn.ok === false && <p className="text-sm text-bad">{latest.drawn.error}</p>}
    </div>
  );
  const svgRow = (
    <Row
      label="SVG"
      hint={
        <>
          Vector image{svgImage && `, ${formatKilobytes(svg)}`}
          {reopens}
          {misfit && <span className="block text-warn">Does not fit the page width. See the options below.</span>}
        </>
      }
    >
      <DownloadButton
        name="SVG"
        disabled={isMissing}
        onClick={() => downloadFile(`${name}.svg`, svg, 'image/svg+xml')}
      />
    </Row>
  );
  const options = (
    <div>
      <PageFit view={view} style={choice.style} image={svgImage} />
      <div className="flex flex-wrap gap-x-4 pb-1">
        <Tick label="Title" checked={hasTitle} onChange={setTitle} />
        <Tick label="Legend" checked={hasLegend} onChange={setLegend} />
        <Tick label="Transparent background" checked={isTransparent} onChange={setTransparent} />
        {isWorkbench && (
          <Tick
            label="Finding badges"
            checked={hasBadges}
            onChange={(checked) => useImageContent.setState({ hasBadges: checked })}
          />
        )}
        {isWhole && <Tick label="Embed design" checked={embedsDesign} onChange={setEmbedsDesign} />}
      </div>
      <p aria-live="polite" className="text-xs text-muted">
        {held ? EMBEDDED : NOT_EMBEDDED}
      </p>
    </div>
  );
  const pixels = svgImage && `${Math.ceil(svgImage.width * scale)} × ${Math.ceil(svgImage.height * scale)} pixels`;
  const otherRows = (
    <>
      <Row label="PNG" hint={`${pixels ?? 'Pixel image'}${reopens}`}>
        <select
          aria-label="PNG size"
          className={`${INPUT_CLASSES} max-w-20`}
          value={scale}
          onChange={(event) => setScale(Number(event.target.value))}
        >
          {PNG_SCALES.map((factor) => (
            <option key={factor} value={factor}>
              {factor}×
            </option>
          ))}
        </select>
        <Button
          aria-label="Copy PNG"
          disabled={isMissing}
          onClick={() => svgImage && void copyAsPng(() => pngOf(svgImage, undefined, scale))}
        >
          <Copy aria-hidden="true" size={14} /> Copy
        </Button>
        <DownloadButton name="PNG" disabled={isMissing} onClick={() => svgImage && savePng(svgImage)} />
      </Row>
      <Row label="draw.io" hint="Editable shapes and connectors">
        <DownloadButton
          name="draw.io file"
          onClick={() => void saveAs('drawio', 'application/vnd.jgraph.mxfile', printDrawio)}
        />
      </Row>
      <Row label="Embed code" hint="HTML that shows this picture in your own page, and holds nothing else">
        <CopyButton name="embed code" disabled={isMissing} text={embedCode} />
      </Row>
      {!isWorkbench && (
        <Row label="Placed DOT" hint="With fixed positions, so that any Graphviz version draws it as in the preview">
          <DownloadButton
            name="placed DOT"
            onClick={() => void saveAs('placed.dot', 'text/vnd.graphviz', printPlacedDot)}
          />
        </Row>
      )}
      <Row label="All figures" hint="A zip with SVG and DOT for each saved view, and pages in Markdown and reST">
        <Button onClick={() => downloadFigures({ background, hasTitle, hasLegend })}>
          <Download aria-hidden="true" size={14} /> Export all figures
        </Button>
      </Row>
      <Row label="SVG source" hint="The text of the SVG file">
        <CopyButton name="SVG" disabled={isMissing} text={svg} />
      </Row>
    </>
  );
  return { preview, svgRow, options, otherRows };
}

/** The size of a text as a UTF-8 file, in kilobytes of 1000 bytes. */
function formatKilobytes(text: string): string {
  const kilobytes = new Blob([text]).size / 1000;
  return `${kilobytes.toLocaleString(undefined, { maximumFractionDigits: 1 })} kB`;
}

/** The last rendered image or its error; undefined at first. `isOld` is true while a newer image is being rendered. */
function useSvgImage(
  analysis: Analysis,
  wish: ImageOptions,
): { readonly drawn: Result<SvgImage, string>; readonly isOld: boolean } | undefined {
  const asked = [analysis, ...Object.values<unknown>({ ...wish })];
  const [svgImage, setImage] = useState<{
    readonly drawn: Result<SvgImage, string>;
    readonly asked: readonly unknown[];
  }>();
  useEffect(() => {
    let isWanted = true;
    void svgOf(analysis, wish, 'preview').then((drawn) => {
      if (isWanted) setImage({ drawn, asked });
    });
    return () => {
      isWanted = false;
    };
    // The dependencies list every field of the options, whose object changes on each render.
    // eslint-disable-next-line react/exhaustive-deps
  }, asked);
  if (!svgImage) return undefined;
  return { drawn: svgImage.drawn, isOld: asked.some((part, place) => part !== svgImage.asked[place]) };
}
