import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { printPart } from '../../src/clipboard/partText.ts';
import { engine } from '../../src/engine/engine.ts';
import { designOf } from '../support/designOf.ts';
import { sampleRuns } from '../support/full.ts';

test.each(['drbd-two-sites', 'san', 'nas', 'glusterfs'])(
  'S-19, S-34: copied elements of %s with a forged id are refused, or leave a design that opens again',
  async (name) => {
    const design = designOf(name);
    const ids = Object.keys(design.elements);
    const forgery = fc.constantFrom(...ids, '__proto__', 'constructor', 'nowhere');
    await fc.assert(
      fc.property(fc.subarray(ids, { minLength: 1 }), fc.nat(), forgery, (chosen, nth, forged) => {
        const words = printPart(engine.copy(design, chosen)).split('"');
        const places = words.flatMap((word, at) => (ids.includes(word) ? [at] : []));
        const part = engine.readPart(words.with(places[nth % places.length] ?? 0, forged).join('"'));
        const verdict = part.ok ? engine.pasteVerdict(design, part.value, 'beside') : part;
        let count = 0;
        const pasted = verdict.ok ? verdict.edit(design, () => `copy-${(count += 1)}`) : design;
        expect(engine.load(printDesign(pasted))).toMatchObject({ ok: true });
      }),
      { numRuns: sampleRuns(150) },
    );
  },
);
