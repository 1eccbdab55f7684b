// The package's entry point. It is covered by the compatibility promise: add to it, but do not change or remove.
import { engine } from '../engine/engine.ts';
import { plainFindings } from '../formats/findings/printFindings.ts';
import { bundleDesign } from './bundleDesign.ts';
import { loadInput, validated } from './loadInput.ts';
import { renderDesign } from './renderDesign.ts';
import { simulateDesign } from './simulateDesign.ts';
import type { BundleFile, CheckOptions, Design, Finding, RenderOptions, SimulateOptions, Simulation } from './types.ts';

export { QuorateError, type ErrorCode } from './errors.ts';
export type * from './types.ts';

/**
 * Reads the content of a design file, or of an SVG or PNG image exported by Quorate. The result is frozen. A changed
 * copy of it can be passed to the other functions, which validate it first.
 */
export function load(content: string | Uint8Array): Design {
  return loadInput(content);
}

/** Runs all rules. Errors come first. */
export function check(design: Design, options: CheckOptions = {}): Finding[] {
  const { findings } = engine.analyze(validated(design));
  return plainFindings(findings.filter(({ waived }) => waived === undefined || options.includeWaived === true));
}

/** Simulates the failure of elements, one after the other. */
export function simulate(design: Design, options: SimulateOptions = {}): Simulation {
  return simulateDesign(validated(design), options);
}

/** Draws the diagram: text for DOT, SVG and draw.io, bytes for PNG. */
export function render(design: Design, options: RenderOptions & { readonly format: 'png' }): Promise<Uint8Array>;
export function render(
  design: Design,
  options?: RenderOptions & { readonly format?: 'dot' | 'svg' | 'drawio' },
): Promise<string>;
export function render(design: Design, options?: RenderOptions): Promise<string | Uint8Array>;
export async function render(design: Design, options: RenderOptions = {}): Promise<string | Uint8Array> {
  return renderDesign(validated(design), options);
}

/** Generates the configuration bundle. Errors in the design block it. */
export async function bundle(design: Design): Promise<BundleFile[]> {
  return [...(await bundleDesign(validated(design)))];
}
