import { expect, test } from 'vitest';
import { loadInput } from '#api/loadInput.ts';
import { patchElement, type Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { fixesOf } from '#core/rules/fixDesign.ts';
import { engine } from '#engine/engine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { wizards } from '#templates/wizards/index.ts';
import { wizardVerdict } from '#templates/wizards/wizard.ts';
import { startEditor } from '../support/editor.ts';
import { addsFeature, sample } from '../support/full.ts';
import { allTemplates } from './templatePairs.ts';

const valuesOf = (design: Design) => listExamples(engine, design).map(({ value }) => value);
const confirmed = (design: Design) => markEntered(engine.catalog, design, listExamples(engine, design));
const pair = engine.fromTemplate('drbd-single-primary')!;

test.each(sample(allTemplates, ({ id }) => ['san', 'ha-nfs'].includes(id)))(
  'each address, device and size that an offer makes up in $id is listed',
  (template) => {
    const design = confirmed(engine.startFrom(template));
    expect(valuesOf(design)).toEqual([]);
    const ids = Object.values(design.elements)
      .filter(addsFeature(({ type }) => [type]))
      .map(({ id }) => id);
    const drops = [undefined, ...ids].flatMap((id) =>
      engine.palette.map((item) => engine.dropVerdict(design, { new: item.id }, id)),
    );
    const offers: { label: string; edit: Edit }[] = [
      ...drops.filter((verdict) => verdict.ok),
      ...ids.flatMap((id) => engine.actions(design, id)),
      ...engine.analyze(design).findings.flatMap(fixesOf),
    ];
    const unlisted = offers.flatMap(({ label, edit }) => {
      const after = edit(design, sequentialIds(design.elements));
      const listed = listExamples(engine, after).map(({ elementId, field }) => `${elementId} ${field}`);
      return changedElements(design.elements, after.elements).added.flatMap((element) =>
        Object.entries(element).flatMap(([field, value]) => {
          const old = design.elements[element.id];
          const isOfHost =
            /^size$|^hostName$|^wwid$/.test(field) ||
            (field !== 'name' && /^\d+\.\d+\.|^\/dev\/|^iqn\./.test(String(value)));
          const isNew = fieldValue(element, 'purpose') !== 'os' && (!old || fieldValue(old, field) !== value);
          return isOfHost && isNew && !listed.includes(`${element.id} ${field}`) ? `${label}: ${field}` : [];
        }),
      );
    });
    expect(unlisted).toEqual([]);
  },
);

test('a value stays marked in a file, until it is typed, even as the same text, or changed there', () => {
  const editor = startEditor(loadInput(printDesign(pair)));
  expect(valuesOf(editor.design)).toEqual(expect.arrayContaining(['192.0.2.10', '10.3.1.31', 'fence', '500 GiB']));
  editor.fill('192.0.2.10', 'ip', '192.0.2.10');
  const edited = patchElement(editor.design, 'fence-alice', { ip: '10.3.1.33' });
  expect(valuesOf(edited).filter((value) => /^10\.3|\.10$/.test(value))).toEqual(['10.3.1.32']);
});

test('a copy has examples only where it got new values, and a cleared field gets its mark back', () => {
  const editor = startEditor(confirmed(pair));
  editor.duplicate('fence_bob');
  editor.fill('fence_alice', 'userName', 'admin');
  expect(valuesOf(editor.design)).toEqual(['10.3.1.33']);
  editor.fill('fence_alice', 'userName', undefined);
  expect(valuesOf(editor.design)).toEqual(['fence', '10.3.1.33']);
});

test('a wizard marks all but what was typed into it', () => {
  const blank = engine.newDesign('Wizard');
  const verdict = wizardVerdict(engine, blank, {
    wizard: wizards[0]!,
    values: { hostNames: ['db1'], clientSubnet: '172.20.8.0/24' },
  });
  const values = verdict.ok ? valuesOf(verdict.edit(blank, sequentialIds())) : [];
  expect(values.filter((value) => /^db|^172|^500/.test(value))).toEqual(
    expect.arrayContaining(['db2', '172.20.8.31', '500 GiB']),
  );
  expect(values.filter((value) => ['db1', '172.20.8.0/24'].includes(value))).toEqual([]);
});

test('a hostname that follows a typed name is no example', () => {
  const start = engine.startFrom(engine.templates.find(({ id }) => id === 'drbd-single-primary')!);
  const renamed = ['d', 'db'].reduce(
    (design, name) => engine.rename('server-alice', name)(design, () => 'unused'),
    start,
  );
  const hostNames = listExamples(engine, renamed).filter(({ field }) => field === 'hostName');
  expect(hostNames.map(({ value }) => value)).toEqual(['bob']);
});
