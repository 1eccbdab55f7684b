import { expect, test } from 'vitest';
import { elementsOf } from './findingsOf.ts';
import { importFiles } from './runningCluster.ts';

const SAFE = 'rw,sync,root_squash,no_subtree_check';

/** The options of two clients of one export, in one entry and in an entry each. */
function exportsFor(first: string, second: string) {
  return [
    `/srv/docs web1(${first}) web2(${second})\n`,
    `/srv/docs web1(${first})\n/srv/docs web2(${second})\n`,
  ].flatMap((text) => elementsOf(importFiles({ 'etc/exports': text }).design, 'export'));
}

test.each([
  ['async', { commit: 'async', rootSquash: 'root_squash' }],
  ['no_root_squash', { commit: 'sync', rootSquash: 'no_root_squash' }],
  ['subtree_check', { commit: 'sync', rootSquash: 'root_squash', subtreeCheck: 'subtree_check' }],
])('an export has %s if any client has it, whatever their order', (option, fields) => {
  const share = { ...fields, clientIds: [expect.any(String), expect.any(String)] };
  expect(exportsFor(SAFE, `rw,${option}`)).toMatchObject([share, share]);
  expect(exportsFor(`rw,${option}`, SAFE)).toMatchObject([share, share]);
});

test('an export without options has the defaults of exports(5)', () => {
  const share = { commit: 'sync', rootSquash: 'root_squash' };
  expect(exportsFor('rw', 'rw')).toMatchObject([share, share]);
});
