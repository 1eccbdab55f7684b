import { act, cleanup, configure, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { onTestFinished, vi } from 'vitest';
import { commands } from '#app/shell/commands/commands.ts';
import { useShortcuts } from '#app/shell/commands/useShortcuts.ts';
import { connectEngine } from '#app/state/connectEngine.ts';
import { startChecking, withFindings } from '#app/state/findings/checkedAnalysis.ts';
import { reportFirstDiagram } from '#app/state/firstDiagram.ts';
import { currentDesign, openDesign, select } from '#app/state/store.ts';
import { showCurrentState } from '#app/state/useShownState.ts';
import { resetState } from '#app/ui/createStore.ts';
import type { Design } from '#core/model/design.ts';
import { fail } from '#core/result.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { templateNamed } from '../diagrams/drawingOf.ts';
import { LONGEST_WAIT_MS } from '../support/longestWait.ts';

// The time limit only ends tests that hang. There are no styles, so nothing is gained by computing what is hidden.
configure({ testIdAttribute: 'data-test', asyncUtilTimeout: LONGEST_WAIT_MS, defaultHidden: true });

export const user = userEvent.setup();

function Shortcuts() {
  useShortcuts(commands);
  return null;
}

/** Renders parts of the editor for a design or a template, with the shortcuts and the checks running. */
export async function renderEditor(design: Design | string, parts: ReactNode) {
  openDesign(typeof design === 'string' ? templateNamed(design) : design, 'design');
  connectEngine();
  reportFirstDiagram();
  const stopChecking = startChecking();
  // There are no workers to draw a picture.
  const drawing = (['draw', 'rank'] as const).map((name) => vi.spyOn(layoutService, name).mockResolvedValue(fail('')));
  onTestFinished(() => {
    for (const stub of drawing) stub.mockRestore();
    cleanup();
    stopChecking();
    resetState();
  });
  await currentFindings();
  render(<Shortcuts />);
  return render(parts);
}

export const currentFindings = () => new Promise((resolve) => withFindings(({ findings }) => resolve(findings)));

/** Selects the first element of each of these types or names. */
export function selectElements(...wanted: string[]): void {
  const elements = Object.values(currentDesign().elements);
  act(() => select(wanted.map((word) => elements.find(({ type, name }) => type === word || name === word)!.id)));
  // The panes would wait for the next frame.
  act(showCurrentState);
}

export const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label);

/** Replaces the text of a field in one step. */
export async function fill(input: HTMLElement, text: string): Promise<void> {
  await user.tripleClick(input);
  await user.paste(text);
}
