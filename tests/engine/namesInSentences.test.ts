import { expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { startEditor } from '../support/editor.ts';
import { TEMPLATES, templateNamed } from '../diagrams/drawingOf.ts';

test.each(TEMPLATES)('the sentences about %s are distinct, and name no filesystem by its type', (_id, design) => {
  const healthy = engine.analyze(design);
  const failures = healthy.index.all(Server).map(({ id }) => engine.analyze(design, [{ type: 'fail', elementId: id }]));
  const sections = [healthy, ...failures].flatMap((analysis) => engine.describeState(analysis));
  for (const sentences of [healthy.findings.map(({ message }) => message), ...sections.map((one) => one.sentences)]) {
    expect(sentences).toEqual([...new Set(sentences)]);
    expect(sentences.filter((sentence) => /\?|^(XFS|EXT4|GFS2) /.test(sentence))).toEqual([]);
  }
});

test('the cross-link is described by its mount points and resources', () => {
  const analysis = engine.analyze(templateNamed('drbd-cross-link'), [{ type: 'fail', elementId: 'server-alice' }]);
  expect(analysis.findings.map(({ message }) => message)).toContain(
    '/srv/imap stores the data of IMAP, SMTP and Web, but no backup is specified.',
  );
  expect(engine.describeState(analysis).flatMap(({ sentences }) => sentences)).toEqual(
    expect.arrayContaining([
      'The filesystem on imap/0 is mounted at /srv/imap on bob.',
      'One-Way Replication of DRBD ldap from bob to alice is interrupted.',
      'One-Way Replication of DRBD imap from bob to alice is interrupted.',
    ]),
  );
});

test('two servers with one hostname are told apart', () => {
  const editor = startEditor(templateNamed('drbd-single-primary'));
  editor.fill('alice', 'hostName', 'bob');
  expect(engine.analyze(editor.design).findings.map(({ message }) => message)).toContain(
    'bob (192.0.2.31) has the hostname bob, which is also used by bob (192.0.2.32).',
  );
});

test.each(TEMPLATES)(
  'no finding in %s has a name that several machines share, and no fix stores its mark',
  (_id, design) => {
    const twins = Object.values(design.elements)
      .filter(({ type }) => /^(server|cluster|network|filer|san-array|san-switch|gluster-pool)$/.test(type))
      .filter((one, _, all) => all.some((other) => other !== one && other.type === one.type));
    const named = twins.reduce((one, { id }) => engine.rename(id, 'Twin')(one, sequentialIds(one.elements)), design);
    const { findings } = engine.analyze(named);
    expect(
      findings.map(({ message }) => message).filter((text) => /(?<!hostname |name |_)Twin(?! \()/.test(text)),
    ).toEqual([]);
    const fixes = findings.flatMap(({ fix, alternatives = [], suggestions = [] }) =>
      [fix ?? [], alternatives, suggestions].flat(),
    );
    for (const { edit } of fixes)
      expect(JSON.stringify(edit(named, sequentialIds(named.elements)))).not.toContain('Twin (');
  },
);

test.each(TEMPLATES)('a conflict with an exact twin in %s does not name it like the element itself', (_id, design) => {
  const twins = Object.values(design.elements).map((one) => ({ ...one, id: `${one.id}-twin` }));
  const { findings } = engine.analyze(putElements(design, twins));
  const unclear = findings.filter(
    ({ message, elementName }) =>
      message.startsWith(`${elementName} `) &&
      [' by ', ' with ', ' as '].some((word) =>
        [' ', '.', ','].some((end) => message.includes(`${word}${elementName}${end}`)),
      ),
  );
  expect([...new Set(unclear.map(({ ruleId, message }) => `${ruleId}: ${message}`))]).toEqual([]);
});
