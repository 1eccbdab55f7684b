import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { afterDiagram, reportDiagramBusy } from './afterDiagram.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (run: () => void) => setTimeout(run, 16));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
});

afterEach(() => {
  reportDiagramBusy(false);
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('waits while the diagram is busy, and runs once after its next frame', () => {
  const run = vi.fn<() => void>();
  reportDiagramBusy(true);
  afterDiagram(run);
  vi.advanceTimersByTime(100);
  reportDiagramBusy(false);
  expect(run).not.toHaveBeenCalled();
  vi.advanceTimersByTime(20);
  expect(run).toHaveBeenCalledOnce();
  reportDiagramBusy(true);
  vi.runAllTimers();
  expect(run).toHaveBeenCalledOnce();
});

test('does not wait for a layout that never ends', () => {
  const run = vi.fn<() => void>();
  reportDiagramBusy(true);
  afterDiagram(run);
  vi.runAllTimers();
  expect(run).toHaveBeenCalledOnce();
});

test.each([0, 100, 270])('can be canceled after %i ms', (time) => {
  const run = vi.fn<() => void>();
  reportDiagramBusy(true);
  const cancel = afterDiagram(run);
  vi.advanceTimersByTime(time);
  cancel();
  reportDiagramBusy(false);
  vi.runAllTimers();
  expect(run).not.toHaveBeenCalled();
});
