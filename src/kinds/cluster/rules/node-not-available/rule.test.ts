import { expect, test } from 'vitest';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { findingOf } from '#tests/rules/ruleCases.ts';
import { importedCluster } from '#tests/import/runningCluster.ts';
import { putElements } from '#core/edits/edit.ts';
import { importedCibOf, withImportedCib } from '../../model/importedCib.ts';
import { rule } from './rule.ts';

const withAttribute = (setting: string) => ({
  'crm.txt': [['node 2: elm', `node 2: elm attributes ${setting}`]] as const,
});

fileRuleCases(rule, {
  bad: {
    standby: [withAttribute('standby=on'), 'standby'],
    maintenance: [withAttribute('maintenance=true'), 'maintenance'],
  },
  good: { 'a node that has left standby': withAttribute('standby=off') },
});

test('the alternative keeps the other attributes in the status', () => {
  const imported = importedCluster();
  const cluster = Object.values(imported.elements).find(({ type }) => type === 'cluster')!;
  const kept = [
    { node: 'elm', name: 'pingd', value: '1000' },
    { node: 'oak', name: 'standby', value: 'off' },
  ];
  const status = { running: [], attributes: [...kept, { node: 'elm', name: 'standby', value: 'on' }] };
  const design = putElements(imported, [withImportedCib(cluster, { ...importedCibOf(cluster)!, status })]);
  const after = findingOf(rule, design).alternatives![0]!.edit(design, () => 'unused');
  expect(importedCibOf(after.elements[cluster.id]!)?.status?.attributes).toEqual(kept);
});
