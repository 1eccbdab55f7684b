import type { Design } from '#core/model/design.ts';
import { succeed, type Result } from '#core/result.ts';
import { printImage, type SvgImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { describeChanges } from '#figures/describeChanges.ts';
import { layOutFigure } from '#figures/layOutFigure.ts';
import { layOutHere } from './layOutHere.ts';
import { listDifferences, type ListedDifferences } from './listDifferences.ts';

const LOOK = { style: 'workbench', theme: 'light' } as const;

export interface DescribedDifferences extends ListedDifferences {
  readonly sentences: readonly string[];
  /** Both designs in one figure. */
  readonly image: Result<Omit<SvgImage, 'withDesign'>, string>;
}

/** The differences of a design from another, with their summary and their figure. */
export async function describeDifferences({
  design,
  other,
}: {
  readonly design: Design;
  readonly other: DiffInput;
}): Promise<DescribedDifferences> {
  const { sentences, figure } = describeChanges(engine, other, design);
  const laidOut = await layOutFigure(figure, layOutHere, LOOK.theme);
  return {
    sentences,
    image: laidOut.ok ? succeed(plain(printImage(laidOut.value.layout, figure.diagram, LOOK))) : laidOut,
    ...listDifferences(design, other),
  };
}

function plain({ text, title, width, height, textSize }: SvgImage): Omit<SvgImage, 'withDesign'> {
  return { text, title, width, height, textSize };
}
