import { useEffect, useMemo, useState } from 'react';
import { succeed, type Result } from '#core/result.ts';
import { diagramDotInSteps } from '#diagram/dot/diagramDot.ts';
import { printPlacedDot } from '#diagram/image/printImage.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureInSteps, type FigureChoice } from '#figures/figure.ts';
import { printDot } from '#formats/dot/printDot.ts';
import { inSlices } from '../../state/runInSlices.ts';
import { layOut } from '../diagram/svgOf.ts';

type Choice = DiagramAppearance & Pick<FigureChoice, 'view' | 'only'>;

/** The DOT of a diagram. That of Workbench is placed, so it waits for the layout. Empty if none of the selected elements is drawn. */
export async function dotOf(analysis: Analysis, choice: Choice, asker?: string): Promise<Result<string, string>> {
  const figure = await inSlices(figureInSteps(engine, analysis, choice));
  if (figure.scope === 'nothing') return succeed('');
  if (choice.style === 'docs')
    return succeed(printDot(await inSlices(diagramDotInSteps(figure.diagram, choice.theme))));
  const laidOut = await layOut(figure, choice.theme, asker);
  return laidOut.ok ? succeed(printPlacedDot(laidOut.value.layout, laidOut.value.diagram, choice)) : laidOut;
}

/** The result of `dotOf`, or undefined until it is ready. */
export function useDot(
  analysis: Analysis,
  { style, theme, view, only }: Choice & Required<Pick<Choice, 'view'>>,
  asker: string,
): Result<string, string> | undefined {
  const asked = useMemo(() => ({ analysis, style, theme, view, only }), [analysis, style, theme, view, only]);
  const [answer, setAnswer] = useState<{ readonly asked: object; readonly dot: Result<string, string> }>();
  useEffect(() => {
    let isWanted = true;
    void dotOf(asked.analysis, asked, asker).then((dot) => isWanted && setAnswer({ asked, dot }));
    return () => {
      isWanted = false;
    };
  }, [asked, asker]);
  return answer?.asked === asked ? answer.dot : undefined;
}
