import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { drawingOf, TEMPLATES, templateNamed } from '#tests/diagrams/drawingOf.ts';
import { addsFeature } from '#tests/support/full.ts';
import { useDiagramStyle } from './diagramStyle.ts';
import { editedText } from './editedText.ts';
import { currentDesign, openDesign, useEditor } from './store.ts';

const WORDS = 'Office words';

/** Each text of a frame, card or row, once for each type of element and place. A network's label has several parts. */
const TEXTS = (
  await Promise.all(
    TEMPLATES.flatMap(([, design]) =>
      ['workbench', 'docs'].map(async (style) =>
        (await drawingOf(design, [], style)).items
          .filter(({ kind, elementId }) => kind !== 'arrow' && design.elements[elementId])
          .flatMap(({ elementId, shapes }) =>
            shapes
              .flatMap(({ text }) => text ?? [])
              .map((shown, at) => {
                const element = design.elements[elementId];
                return {
                  design,
                  style,
                  element,
                  shown,
                  what: `${element.type} ${element.role ?? ''} ${at} in ${style}`,
                };
              }),
          ),
      ),
    ),
  )
)
  .flat()
  .filter(addsFeature(({ what }) => [what]));

/** The settings for hosts and clusters, without the comments, which name elements. */
const settingsOf = (design) =>
  generator
    .configs(engine.analyze(design))
    .filter(({ path }) => /^(?:hosts\/.*\/etc\/|clusters?\/.*cib\.xml)/.test(path))
    .flatMap(({ lines }) => lines.map(({ text }) => text).filter((text) => !/^\s*(?:#|<!--|Description=)/.test(text)));

test.each(TEXTS)('words typed on text $what change no host without saying so', ({ design, style, element, shown }) => {
  openDesign(design, 'design');
  useEditor.setState({ notice: undefined });
  useDiagramStyle.setState({ style });
  editedText(element, { elementId: element.id, place: 'diagram', shown }).end(WORDS);
  const isSaid = /is now|Pacemaker ID follows/.test(useEditor.getState().notice?.text);
  const known = new Set(settingsOf(design));
  expect(known.size).toBeGreaterThan(0);
  const changed = settingsOf(currentDesign()).filter((line) => !known.has(line));
  expect(changed.length > 0, changed[0]).toBe(isSaid);
});

test('a hostname that was entered stays, until the offer to change it is accepted', () => {
  const start = templateNamed('drbd-tie-breaker');
  openDesign(engine.fieldVerdict(start, 'server-alice', 'hostName', 'db1').edit(start), 'design');
  const server = () => currentDesign().elements['server-alice'];
  editedText(server(), { elementId: 'server-alice', place: 'diagram' }).end('File server A');
  expect(server()).toMatchObject({ name: 'File server A', hostName: 'db1' });
  useEditor.getState().notice.action.run();
  expect(server()).toMatchObject({ name: 'File server A', hostName: 'file-server-a' });
});

test('typing on the title Master renames the server', () => {
  openDesign(templateNamed('drbd-single-primary'), 'design');
  useDiagramStyle.setState({ style: 'docs' });
  const server = () => currentDesign().elements['server-alice'];
  editedText(server(), { elementId: 'server-alice', place: 'diagram', shown: 'Master' }).end('db1');
  expect(server()).toMatchObject({ name: 'db1', hostName: 'db1' });
  expect(currentDesign().view).toMatchObject({ titles: 'names' });
  expect(currentDesign().view.appearance).toBeUndefined();
  expect(useEditor.getState().history.past).toHaveLength(1);
});
