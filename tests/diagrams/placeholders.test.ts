import { describe, expect, test } from 'vitest';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { isAssumed, UNKNOWN_VALUE_RULE } from '../../src/core/model/unknownFields.ts';
import { engine } from '../../src/engine/engine.ts';
import { partialClusters } from '../import/importedDesigns.ts';
import { tryImport } from '../import/runningCluster.ts';
import { drawingOf } from './drawingOf.ts';
import { hiding } from './importedDot.ts';

function imported(files: Record<string, string>): Design {
  const result = tryImport(files);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return hiding(result.value.design, []);
}

const mounting = (device: string, type: string): Design =>
  imported({
    'crm.txt': `node 1: ash\nnode 2: elm\nprimitive fs Filesystem params device="${device}" directory="/srv" fstype=${type}\n`,
  });

async function textsOf(design: Design, style: string): Promise<string> {
  const { items } = await drawingOf(design, [], style);
  return items.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? [])).join(' ');
}

describe.each(['workbench', 'docs'])('in the %s style', (style) => {
  const san = mounting('/dev/mapper/mpatha', 'xfs');

  test('the SAN that an import assumes is marked or left out', async () => {
    const texts = await textsOf(san, style);
    expect(texts).toContain('Fabric 1 (assumed)');
    expect(texts).not.toMatch(/(?:iSCSI|1 path|1 port|Fabric 1|Controller 1)(?! \(assumed\))/);
    expect(texts).toContain('(server assumed)');
    expect(texts).not.toMatch(/(?:ash|elm|\/srv|XFS) \(assumed\)/);
  });

  test('accepted placeholders are not marked', async () => {
    const waivers = Object.keys(san.elements).map((elementId) => [
      waiverKey(UNKNOWN_VALUE_RULE, elementId),
      { ruleId: UNKNOWN_VALUE_RULE, elementId, reason: 'Checked' },
    ]);
    expect(await textsOf({ ...san, waivers: Object.fromEntries(waivers) }, style)).not.toContain('assumed');
  });
});

test('a value is marked only if it is a placeholder', async () => {
  expect(await textsOf(mounting('/dev/sdb', 'reiserfs'), 'workbench')).toContain('ext4 (assumed)');
  expect(await textsOf(mounting('/dev/sdb', 'ext4'), 'workbench')).not.toContain('ext4 (assumed)');
  expect(await textsOf(mounting('nas:/data', 'nfs'), 'workbench')).toMatch(/1 head \(assumed\).*NFS 4.2 \(assumed\)/);
});

test('the roles of DRBD are marked unless a file states them', async () => {
  const host = (name: string, at: number): string =>
    `on ${name} { device /dev/drbd0; disk /dev/sdb; meta-disk internal; address 10.0.0.${at}:7788; }`;
  const design = imported({ 'r0.res': `resource r0 { ${host('ash', 1)} ${host('elm', 2)} }` });
  expect(await textsOf(design, 'workbench')).toContain('Primary (assumed)');
});

test.each(partialClusters())('%s: each box of an assumed element is marked', (_name, design) => {
  const { groups, boxes, cards } = engine.draw(engine.analyze(hiding(design, [])), []);
  const labels = [
    ...[...groups, ...boxes, ...cards.cards.flatMap(({ rows }) => rows)].map((one) => [one.elementId, one.label]),
    ...cards.cards.map(({ elementId, title }) => [elementId, title]),
  ];
  const ofAssumed = labels.filter(([id]) => design.elements[id] && isAssumed(design.elements[id], design));
  expect(ofAssumed.filter(([, label]) => !label.includes('(assumed)'))).toEqual([]);
});
