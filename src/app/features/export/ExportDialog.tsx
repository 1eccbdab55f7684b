import { FileText, PackageCheck } from 'lucide-react';
import type { Design } from '#core/model/design.ts';
import { printAsciidoc, printRestructuredText } from '#diagram/dot/printRestructuredText.ts';
import { printMarkdownImage } from '#formats/markdown.ts';
import { downloadFile } from '#platform/files.ts';
import { saveDesignFile } from '../../commands/saveDesignFile.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyButton, DownloadButton, Row } from '../../components/ExportRow.tsx';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { openDialog } from '../../state/shellState.ts';
import { notify } from '../../state/store.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { Button } from '../../ui/Button.tsx';
import { Fold } from '../../ui/Fold.tsx';
import { useDiagramOptions } from './diagramOptions.ts';
import { ScopeChoice, useDiagramScope } from './diagramScope.tsx';
import { fileStem } from './fileStem.ts';
import { ImportedText } from './ImportedText.tsx';
import { StyleChoice } from './StyleChoice.tsx';
import { useDot } from './dotOf.ts';
import { useImageExport } from './useImageExport.tsx';

const LinkRows = lazyWithPreload(() => import('./LinkRows.tsx').then((module) => module.LinkRows), <></>);

async function saveHardware(design: Design): Promise<void> {
  try {
    (await import('./downloadHardware.ts')).downloadHardware(design);
  } catch (error) {
    notify(`The list was not created. ${error instanceof Error ? error.message : ''}`, 'bad');
  }
}

/** The Export dialog: four main formats, and a fold with the others. `at` is the part that it was opened for. */
export function ExportDialog({
  at,
  onClose,
}: {
  readonly at: 'link' | 'more' | undefined;
  readonly onClose: () => void;
}) {
  const shown = useAnalysis();
  const choice = useDiagramOptions();
  const scope = useDiagramScope(shown);
  const { analysis, view, only } = scope;
  const caption = view.caption ?? analysis.design.title;
  const name = fileStem(analysis.design, only, view);
  const source = useDot(analysis, { ...choice, view, only }, 'export');
  const dot = source?.ok ? source.value : '';
  const hasNoDot = !source?.ok;
  const rest = printRestructuredText(dot, caption);
  const markdown = printMarkdownImage(`${name}.svg`, caption);
  const image = useImageExport(scope, choice);
  return (
    <Dialog title="Export" wide isSteady onClose={onClose}>
      <ImportedText design={shown.design} />
      <div className="flex flex-wrap items-center gap-1.5 pb-3 empty:hidden">
        <ScopeChoice scope={scope} />
        {analysis.events.length > 0 && (
          <p className="text-sm text-warn">The diagram shows the current failure scenario.</p>
        )}
      </div>
      <div className="grid gap-x-5 gap-y-2 md:grid-cols-2">
        {image.preview}
        <div className="grid min-w-0 *:first:border-t-0 max-md:order-first [&_button]:min-w-44">
          {image.svgRow}
          <Row
            label="DOT"
            hint={
              choice.style === 'docs'
                ? 'Graphviz source, for editing by hand'
                : 'Graphviz source with fixed positions, without icons'
            }
          >
            <DownloadButton
              name="DOT"
              disabled={hasNoDot}
              onClick={() => downloadFile(`${name}.dot`, dot, 'text/vnd.graphviz')}
            />
          </Row>
          <Row label="Design document" hint="For a customer: Word, PDF, HTML, Markdown or reST">
            <Button onClick={() => openDialog({ name: 'document', isHealthy: analysis.events.length === 0 })}>
              <FileText aria-hidden="true" size={14} /> Create document…
            </Button>
          </Row>
          <Row label="Bundle" hint="Configuration for all hosts, diagram and findings (ZIP)">
            <Button onClick={() => openDialog({ name: 'bundle' })}>
              <PackageCheck aria-hidden="true" size={14} /> Download bundle…
            </Button>
          </Row>
        </div>
      </div>
      <Fold
        title={
          <span>
            More formats and options <span className="font-normal">(PNG, draw.io, link, CSV, design file)</span>
          </span>
        }
        open={at !== undefined}
        className="mt-3 border-t border-line pt-2"
      >
        <div className="flex flex-wrap gap-1.5">
          <StyleChoice choice={choice} onChoose={useDiagramOptions.setState} />
        </div>
        {image.options}
        <div>
          {image.otherRows}
          <Row label="DOT source" hint="The text of the DOT file">
            <CopyButton name="DOT" disabled={hasNoDot} text={dot} />
          </Row>
          <Row label="reST block" hint="“.. graphviz::” for Sphinx">
            <CopyButton name="reST block" disabled={hasNoDot} text={rest} />
            <DownloadButton
              name="reST block"
              disabled={hasNoDot}
              onClick={() => downloadFile(`${name}.rst`, rest, 'text/x-rst')}
            />
          </Row>
          <Row label="Markdown image" hint="References the SVG file">
            <CopyButton name="Markdown image" text={markdown} />
          </Row>
          <Row label="AsciiDoc block" hint="For Asciidoctor Diagram">
            <CopyButton name="AsciiDoc block" disabled={hasNoDot} text={printAsciidoc(dot, name, caption)} />
          </Row>
          <LinkRows design={analysis.design} isWanted={at === 'link'} />
          <Row label="What to buy" hint="Servers, switches and storage, for a spreadsheet (CSV)">
            <DownloadButton name="what to buy" onClick={() => void saveHardware(shown.design)} />
          </Row>
          <Row label="Design file" hint="Can be opened in the app and on the command line">
            <DownloadButton name="design file" onClick={saveDesignFile} />
          </Row>
        </div>
      </Fold>
    </Dialog>
  );
}
