import * as fc from 'fast-check';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generate } from '../support/generate.ts';

const WORDS = ['Web', 'mail', 'Directory', 'of', 'customers', 'proxy', 'DMZ', 'replicated', 'x'];
const ICONS = ['none', 'none', 'users', 'firewall', 'database'];
const COLORS = ['#ffffff', '#000000', '#ffd700', '#2f68b8'];

export interface SketchSize {
  readonly boxes: number;
  readonly frames: number;
  readonly arrows: number;
  readonly dependencies: number;
}

/** Adds random boxes, nested frames, arrows and dependencies to a design. Arrows end at any element, and frames hold any top-level box. */
export function withRandomSketch(base: Design, size: SketchSize, seed: number): Design {
  const numbers = generate(fc.noBias(fc.nat(1_000_000)), 5_000, seed);
  let drawn = 0;
  const below = (limit: number): number => numbers[(drawn += 1) % numbers.length]! % limit;
  const pick = <T>(list: readonly T[]): T => list[below(list.length)]!;
  const ids = (type: string, count: number): string[] => Array.from({ length: count }, (_, at) => `${type}-r${at}`);
  const text = (): string => Array.from({ length: 1 + below(3) }, () => pick(WORDS)).join(' ');
  const color = () => (below(3) === 0 ? { color: pick(COLORS) } : {});
  const inOneOf = (frames: readonly string[]) => (frames.length > 0 && below(2) === 0 ? { frameId: pick(frames) } : {});
  const [frames, boxes] = [ids('frame', size.frames), ids('box', size.boxes)];
  const ends = [...Object.keys(base.elements).filter(() => below(6) === 0), ...frames, ...boxes];
  const elements = [
    ...frames.map((id, at) => ({ id, type: 'frame', name: text(), ...color(), ...inOneOf(frames.slice(0, at)) })),
    ...boxes.map((id) => ({ id, type: 'box', name: text(), icon: pick(ICONS), ...color(), ...inOneOf(frames) })),
    ...ids('arrow', size.arrows).map((id) => ({
      id,
      type: 'arrow',
      name: below(3) === 0 ? text() : '',
      fromId: pick(ends),
      toId: pick(ends),
      direction: pick(['forward', 'forward', 'both', 'none']),
      line: pick(['solid', 'solid', 'dashed', 'dotted', 'bold']),
    })),
  ];
  let design = putElements(
    base,
    elements.map((element, at) => ({ ...element, order: 1_000 + at })),
  );
  for (const { id } of engine.nesting(base).roots) design = patchElement(design, id, inOneOf(frames));
  const dependents = Object.values(design.elements).filter(({ type }) => ['box', 'service', 'tier'].includes(type));
  for (let at = 0; at < size.dependencies; at += 1) {
    design = patchElement(design, pick(dependents).id, { callsIds: [pick(dependents).id, pick(dependents).id] });
  }
  if (seed % 3 > 0) return design;
  const positions = engine
    .nesting(design)
    .roots.map(({ id }, at) => [id, { x: 400 * at, y: 0, ...(below(3) > 0 && { row: below(4), keepsRow: true }) }]);
  return patchView(design, { positions: Object.fromEntries(positions) });
}
