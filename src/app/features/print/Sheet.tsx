import { shownTitle, TARGET_OS } from '../../../core/model/design.ts';
import { listNotes } from '../../../core/model/listNotes.ts';
import type { ResilienceReport } from '../../../core/resilience/report.ts';
import type { Finding } from '../../../core/rules/rule.ts';
import { FONT_FAMILY } from '../../../diagram/drawing/drawing.ts';
import { makeDrawing } from '../../../diagram/drawing/makeDrawing.ts';
import { layoutJobs } from '../../../diagram/layout/layoutJobs.ts';
import { addTitleAndLegend } from '../../../diagram/legend/addTitleAndLegend.ts';
import { legendOf } from '../../../diagram/legend/legendOf.ts';
import type { Diagram } from '../../../diagram/model/diagram.ts';
import type { DrawingStyle } from '../../../diagram/model/theme.ts';
import type { Analysis } from '../../../engine/createEngine.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { hostSections } from '../../../engine/hosts/hostSections.ts';
import type { Section } from '../../../formats/document.ts';
import { resilienceSections } from '../../../formats/resilience/reportSections.ts';
import { layoutService } from '../../../platform/layout/layoutService.ts';
import { DocumentSections } from '../../components/DocumentSections.tsx';
import { SEVERITIES, SEVERITY } from '../../ui/severity.ts';
import { Shapes } from '../diagram/Shapes.tsx';
import { titleOfEvent } from '../simulation/titleOfEvent.ts';

const NOT_ANALYZED: readonly Section[] = [
  {
    title: 'Resilience',
    blocks: [{ type: 'paragraph', text: 'To include the analysis, open the Resilience tab and wait for its result.' }],
  },
];

/** What a sheet is made of. It needs nothing else, so that it can also be drawn outside the page. */
export interface SheetProps {
  readonly analysis: Analysis;
  /** The whole figure, or a part of it, in which case nothing is said about the rest. */
  readonly diagram: Diagram;
  readonly isPart?: boolean;
  readonly style: DrawingStyle;
  readonly report: ResilienceReport | undefined;
}

/** A design review: diagram, notes, the current scenario, hosts, findings, resilience and assumptions. */
export function Sheet({ analysis, diagram, isPart = false, style, report }: SheetProps) {
  const { design, events, findings } = analysis;
  const size = Object.keys(design.elements).length;
  return (
    <>
      <h1>{shownTitle(design)}</h1>
      <p>
        {isPart
          ? 'Partial design'
          : `${design.imported?.targetOsUnknown ? 'Unknown OS' : TARGET_OS[design.targetOs]}, ${size === 1 ? '1 element' : `${size} elements`}`}
        {events.length > 0 &&
          (isPart ? ', during a failure scenario' : '; the diagram shows the failures listed below')}
      </p>
      <SheetDiagram diagram={diagram} style={style} />
      {!isPart && <SheetNotes analysis={analysis} />}
      {events.length > 0 && !isPart && <SheetScenario analysis={analysis} />}
      {!isPart && <DocumentSections sections={hostSections(engine, design)} />}
      {!isPart && <SheetFindings findings={findings} />}
      {!isPart && <DocumentSections sections={report ? resilienceSections(report) : NOT_ANALYZED} />}
    </>
  );
}

/** The figure with its legend on light paper. */
function SheetDiagram({ diagram, style }: { readonly diagram: Diagram; readonly style: DrawingStyle }) {
  const look = { style, theme: 'light' } as const;
  const layout = layoutService.known(layoutJobs(diagram, style));
  if (!layout) return <p>The diagram is not ready. Open the diagram, wait until it appears, and print again.</p>;
  const around = { title: '', legend: legendOf(diagram, style) };
  const drawing = addTitleAndLegend(makeDrawing(layout, diagram, look), around, look);
  const { x, y, width, height } = drawing.view;
  return (
    <svg
      role="img"
      aria-label={drawing.description}
      viewBox={`${x} ${y} ${width} ${height}`}
      // Not larger than on the screen, and never larger than a page.
      style={{ width: `${width}pt` }}
      fontFamily={FONT_FAMILY}
    >
      {drawing.items.map((item) => (
        <g key={item.key}>
          <Shapes shapes={item.shapes} />
        </g>
      ))}
      <Shapes shapes={drawing.around ?? []} />
    </svg>
  );
}

/** The notes of the design and its elements; nothing if there are none. */
function SheetNotes({ analysis: { design, index } }: { readonly analysis: Analysis }) {
  const general = design.note?.trim() ?? '';
  const notes = listNotes(index);
  if (general === '' && notes.length === 0) return null;
  return (
    <section>
      <h2>Notes</h2>
      <ul>
        {general !== '' && <li className="note">{general}</li>}
        {notes.map(({ elementId, subject, text }) => (
          <li key={elementId}>
            <p>
              <strong>{subject}</strong>
            </p>
            <p className="note">{text}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** All findings, worst first, and those that were waived with their reasons. */
function SheetFindings({ findings }: { readonly findings: readonly Finding[] }) {
  const standing = findings.filter(({ waived }) => waived === undefined);
  const sorted = SEVERITIES.flatMap((severity) => standing.filter((finding) => finding.severity === severity));
  const waived = findings.filter((finding) => finding.waived !== undefined);
  return (
    <section>
      <h2>Findings</h2>
      {findings.length === 0 && <p>None.</p>}
      <ul>
        {[...sorted, ...waived].map((finding, at) => (
          <li key={at}>
            <p>
              <strong>
                {finding.waived === undefined ? SEVERITY[finding.severity].one : 'waived'}: {finding.title}
              </strong>
              {` · ${finding.elementName || 'unnamed'}`}
            </p>
            <p>{finding.message}</p>
            <p>{finding.waived === undefined ? finding.remedy : `Waived: ${finding.waived}`}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** What fails, and what follows and why, in order. */
function SheetScenario({ analysis: { events, simulation, index } }: { readonly analysis: Analysis }) {
  return (
    <section>
      <h2>Events</h2>
      <ol>
        {events.map((event, at) => {
          const steps = simulation.steps.filter((step) => step.event === at);
          return (
            <li key={at}>
              <p>{titleOfEvent(event, index)}</p>
              {steps.length === 0 && <p>No further effects.</p>}
              <ul>
                {steps.map((step, position) => (
                  <li key={position}>
                    {step.text}
                    {step.why !== '' && ` (${step.why})`}
                  </li>
                ))}
              </ul>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
