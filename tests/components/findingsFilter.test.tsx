import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { FindingsPanel } from '#app/features/findings/FindingsPanel.tsx';
import { testIds } from '#app/ui/testIds.ts';
import { patchElement } from '#core/edits/edit.ts';
import { templateNamed } from '../diagrams/drawingOf.ts';
import { currentFindings, field, fill, renderEditor, user } from './renderEditor.tsx';

const PROTOCOL = 'drbd/dual-primary-needs-protocol-c';
/** It has errors, a warning and infos. */
const BROKEN = {
  ...patchElement(templateNamed('drbd-dual-primary'), 'drbd-data', { generation: '9', protocol: 'A' }),
  waivers: {},
};

const rules = () => screen.queryAllByTestId(testIds.finding).map((row) => row.dataset['rule']);
const shown = () => screen.getByTestId(testIds.findingsShown).textContent;
const clearFilter = () => user.click(screen.getAllByRole('button', { name: 'Clear filter' }).at(-1));

test('severity, kind and words filter the list, and the filter is cleared', async () => {
  const { rerender } = await renderEditor(BROKEN, <FindingsPanel />);
  const total = (await currentFindings()).length;
  expect(shown()).toBe(`${total} of ${total} shown`);
  for (const name of [/error/, /warning/, /info/]) {
    const chip = within(screen.getByRole('toolbar', { name: /Show/ })).getByRole('button', { name });
    const count = Number.parseInt(chip.textContent, 10);
    expect(count).toBeGreaterThan(0);
    await user.click(chip);
    expect(shown()).toBe(`${total - count} of ${total} shown`);
    await clearFilter();
  }
  await user.selectOptions(field('Category'), 'drbd');
  expect(new Set(rules().map((id) => id.split('/')[0]))).toEqual(new Set(['drbd']));
  await fill(field('Search findings'), 'protocol-c');
  expect(rules()).toEqual([PROTOCOL]);
  rerender(<FindingsPanel key="reopened" />);
  expect(rules(), 'the filter stays').toEqual([PROTOCOL]);
  await fill(field('Search findings'), 'xyzzy');
  await screen.findByText(`The filter hides all ${total} findings.`);
  await clearFilter();
  expect(shown()).toBe(`${total} of ${total} shown`);
});

test('the search looks into the pages of the rules', async () => {
  await renderEditor(BROKEN, <FindingsPanel />);
  await fill(field('Search findings'), 'each primary could read stale blocks');
  await waitFor(() => expect(rules()).toEqual([PROTOCOL]));
  expect(shown()).toMatch(/^1 of/);
});
