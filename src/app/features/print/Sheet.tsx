import { titleOfEvent } from '#core/model/describeScenario.ts';
import { shownTitle } from '#core/model/design.ts';
import { viewName } from '#core/model/views.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { FONT_FAMILY } from '#diagram/drawing/drawing.ts';
import { makeDrawing } from '#diagram/drawing/makeDrawing.ts';
import { addTitleAndLegend } from '#diagram/legend/addTitleAndLegend.ts';
import { legendOf } from '#diagram/legend/legendOf.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import type { Figure } from '#figures/figure.ts';
import type { LaidOutFigure } from '#figures/layOutFigure.ts';
import { reviewOf } from '#document/review.ts';
import { today } from '#platform/today.ts';
import { DocumentSections } from '../../components/DocumentSections.tsx';
import { Shapes } from '../../ui/Shapes.tsx';

/** The sheet depends only on these props, so that it can be rendered outside the app. */
export interface SheetProps {
  readonly analysis: Analysis;
  /** The figure of the analysis, and then those of the other views. */
  readonly figures: readonly (Figure | LaidOutFigure)[];
  /** If the figure shows only selected elements, the sheet omits the rest of the design. */
  readonly isPart?: boolean;
  readonly report: ResilienceReport | undefined;
}

/** The printed design review, with the notes and the current scenario. For a partial diagram, only the diagram is printed. */
export function Sheet({ analysis, figures: [first, ...others], isPart = false, report }: SheetProps) {
  const { design, events } = analysis;
  const review = isPart ? undefined : reviewOf(engine, engine.analyze(design, events), report, today());
  const scenario = isPart ? ', during a failure scenario' : '; the diagram shows the failures listed below';
  return (
    <>
      <h1>{shownTitle(design)}</h1>
      <p>
        {review?.subtitle ?? 'Partial design'}
        {events.length > 0 && scenario}.
      </p>
      <DocumentSections sections={review?.verdict ?? []} />
      {first && <SheetFigure figure={first} />}
      {review && (
        <>
          <DocumentSections sections={review.summary} />
          {events.length > 0 && <SheetScenario analysis={analysis} />}
          {others.map((figure) => (
            <SheetFigure key={viewName(figure.view)} figure={figure} heading={viewName(figure.view)} />
          ))}
          <DocumentSections sections={review.details} />
        </>
      )}
    </>
  );
}

function SheetFigure({ figure, heading }: { readonly figure: Figure | LaidOutFigure; readonly heading?: string }) {
  return (
    <figure>
      {heading !== undefined && <h2>{heading}</h2>}
      {'layout' in figure ? (
        <SheetDiagram figure={figure} />
      ) : (
        <p>The diagram is not ready. Print again with Print… in the File menu.</p>
      )}
      {figure.view.caption !== undefined && <figcaption>{figure.view.caption}</figcaption>}
    </figure>
  );
}

/** The diagram and its legend on a light background. */
function SheetDiagram({ figure: { diagram, style, graphviz, layout } }: { readonly figure: LaidOutFigure }) {
  const look = { style, graphviz, theme: 'light' } as const;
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

/** The events of the scenario in order, with their effects and causes. */
function SheetScenario({ analysis: { events, simulation, index } }: { readonly analysis: Analysis }) {
  return (
    <section>
      <h2>Events</h2>
      <ol>
        {events.map((event, at) => {
          const steps = simulation.steps.filter((step) => step.event === at);
          return (
            <li key={at}>
              <p>{titleOfEvent(event, events, index)}</p>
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
