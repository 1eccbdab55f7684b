import type { ReactNode } from 'react';
import { printAsciidoc, printRestructuredText } from '#diagram/dot/printRestructuredText.ts';
import { printMarkdownImage } from '#formats/markdown.ts';
import { downloadFile } from '#platform/files.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyButton, DownloadButton, Row } from '../../components/ExportRow.tsx';
import { openDialog } from '../../state/shellState.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { Button } from '../../ui/Button.tsx';
import { DesignRows } from './DesignRows.tsx';
import { useDiagramOptions } from './diagramOptions.ts';
import { ScopeChoice, useDiagramScope } from './diagramScope.tsx';
import { fileStem } from './fileStem.ts';
import { ImageRows } from './ImageRows.tsx';
import { ImportedText } from './ImportedText.tsx';
import { StyleChoice } from './StyleChoice.tsx';
import { useDot } from './dotOf.ts';

/** The Export dialog: images, text for documentation, the design file and the bundle. `at` is the row that it was opened for. */
export function ExportDialog({ at, onClose }: { readonly at: 'link' | undefined; readonly onClose: () => void }) {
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
  const diagramSection = (
    <Section key="figure" title="Diagram">
      <div className="flex flex-wrap gap-1.5 pb-2">
        <StyleChoice choice={choice} onChoose={useDiagramOptions.setState} />
        <ScopeChoice scope={scope} />
      </div>
      {analysis.events.length > 0 && (
        <p className="pb-2 text-sm text-warn">The diagram shows the current failure scenario.</p>
      )}
      <ImageRows scope={scope} choice={choice}>
        <Row
          label="DOT"
          hint={
            choice.style === 'docs'
              ? 'For editing by hand; Graphviz draws it as in the preview'
              : 'With fixed positions; Graphviz draws it as in the preview, without icons'
          }
        >
          <CopyButton name="DOT" disabled={hasNoDot} text={dot} />
          <DownloadButton
            name="DOT"
            disabled={hasNoDot}
            onClick={() => downloadFile(`${name}.dot`, dot, 'text/vnd.graphviz')}
          />
        </Row>
      </ImageRows>
      <Row label="Design document" hint="Describes the whole design for a customer: Word, PDF, HTML, Markdown or reST">
        <Button onClick={() => openDialog({ name: 'document' })}>Create document…</Button>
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
    </Section>
  );
  const files = (
    <Section key="files" title="Design and configuration">
      <DesignRows design={analysis.design} at={at} />
    </Section>
  );
  return (
    <Dialog title="Export" wide onClose={onClose}>
      <ImportedText design={shown.design} />
      {/* The requested section comes first, so that previews that load later do not push it out of view. */}
      {at === undefined ? [diagramSection, files] : [files, diagramSection]}
    </Dialog>
  );
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="mb-4 last:mb-0">
      <h3 className="mb-1.5 text-xs font-semibold text-muted">{title}</h3>
      {children}
    </section>
  );
}
