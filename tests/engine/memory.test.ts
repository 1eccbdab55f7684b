import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { engine } from '#engine/engine.ts';
import { sideBySide } from '../support/sideBySide.ts';

const EDITS = 20;
const NO_FINDINGS = [];

/** The number of objects that survive a garbage collection. */
async function survivors(references) {
  setFlagsFromString('--expose-gc');
  // A weak reference holds its target until the current task ends.
  await sleep();
  runInNewContext('gc')();
  return references.filter((reference) => reference.deref()).length;
}

/** The compiler of V8 can hold an object for a moment. */
function expectCollected(references) {
  return expect.poll(() => survivors(references)).toBe(0);
}

/** Renames the servers of independent clusters in turn, and draws each design in both styles. */
function* editAndDraw() {
  let design = sideBySide(Array.from({ length: EDITS }, () => engine.fromTemplate('drbd-single-primary')));
  const servers = Object.values(design.elements).filter(({ type, name }) => type === 'server' && name === 'alice');
  expect(servers).toHaveLength(EDITS);
  for (const { id } of servers) {
    design = patchElement(design, id, { name: 'renamed' });
    const analysis = engine.analyze(design);
    const diagram = engine.draw(analysis, NO_FINDINGS);
    expect(diagram.boxes.length).toBeGreaterThan(0);
    expect(engine.drawSections(analysis).sections.length).toBeGreaterThan(0);
    yield { design, diagram };
  }
}

function keepLatest() {
  const designs = [...editAndDraw()].map(({ design }) => design);
  return { latest: designs.pop(), earlier: designs.map((design) => new WeakRef(design)) };
}

test('a design keeps no earlier design in memory', async () => {
  const { latest, earlier } = keepLatest();
  await expectCollected(earlier);
  expect(engine.analyze(latest).groups).toHaveLength(EDITS + 1);
});

test('the designs of an undo history keep only recent diagrams', async () => {
  const steps = Array.from(editAndDraw(), ({ design, diagram }) => ({ design, diagram: new WeakRef(diagram) }));
  await expectCollected(steps.slice(0, -16).map(({ diagram }) => diagram));
  const { design, diagram } = steps.at(-8);
  expect(engine.draw(engine.analyze(design), NO_FINDINGS)).toBe(diagram.deref());
});
