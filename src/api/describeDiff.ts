import { engine } from '#engine/engine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { comparedDesigns } from '#figures/changes/comparedDesigns.ts';
import { summarizeChanges } from '#figures/changes/summarizeChanges.ts';
import { describeChanges } from '#figures/describeChanges.ts';
import { describeDowntimeChange } from '#formats/resilience/describeDowntimeChange.ts';
import { compareResilience } from './compareResilience.ts';
import { pageOf, printFigure, valueOf } from './renderDesign.ts';
import type { DiffSummary, RenderDiffOptions } from './types.ts';

/** The change in sentences. Configuration files have no downtime, because they do not describe the hardware. */
export function summarizeInputs(
  first: DiffInput,
  second: DiffInput,
  onProgress?: (position: number, done: number) => void,
): DiffSummary {
  const designs = first.isConfig || second.isConfig ? [] : [first.design, second.design];
  const [before, after] = compareResilience(designs, 2, onProgress);
  return {
    changes: summarizeChanges(comparedDesigns(engine, first, second), engine.layers),
    downtime: before && after ? describeDowntimeChange(before, after) : [],
  };
}

/** The figure of the changes as SVG. It never embeds a design. */
export async function renderInputs(
  first: DiffInput,
  second: DiffInput,
  { width, onWarning }: RenderDiffOptions,
): Promise<string> {
  const { figure } = describeChanges(engine, first, second, { pageWidth: pageOf({ width }).pageWidth });
  return String(valueOf(await printFigure(figure, 'svg', { onWarning }, undefined)));
}
