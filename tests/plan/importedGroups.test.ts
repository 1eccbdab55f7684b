import { expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { alignDesigns } from '../../src/plan/alignDesigns.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { variants } from '../variants/index.ts';

test('a service that is added on a NAS runs with the imported services of its group', () => {
  const nas = designOf('nas');
  const add = (build) => build.service('nginx', '/srv/kolab/nginx', ['server-kolab1', 'server-kolab2']);
  const { after } = alignDesigns(importDeployed(deployedFiles(nas), nas, true), extend(() => nas, add)());
  const { runsWithIds, startAfterIds } = elementsOf(after, 'service').find(({ role }) => role === 'nginx');
  expect([...runsWithIds, ...startAfterIds].map((id) => after.elements[id].name)).toEqual(['p_web', 'p_web']);
});

test('one added order resolves the findings of all LUNs in its group', () => {
  const design = variants.find(({ id }) => id === 'iscsi-logical-volumes').design();
  const files = deployedFiles({ ...design, targetOs: 'sles-15' });
  const cib = files['cib.xml'].replace(/<rsc_order .*\/>/, '');
  const current = importDeployed({ ...files, 'cib.xml': cib }, { ...design, targetOs: 'sles-15' }, true);
  const missing = (one) => engine.analyze(one).findings.filter(({ ruleId }) => ruleId === 'cluster/order-missing');
  expect(missing(current)).toHaveLength(2);
  expect(missing(missing(current)[0].alternatives[0].edit(current, sequentialIds(current.elements)))).toEqual([]);
});

test('a drawn target that swaps the preferred server keeps the other one as a standby', () => {
  const nas = designOf('nas');
  const target = patchElement(nas, 'service-ldap', { serverId: 'server-kolab2', standbyIds: ['server-kolab1'] });
  const { after } = alignDesigns(importDeployed(deployedFiles(nas), nas, true), target);
  const { serverId, standbyIds } = elementsOf(after, 'service').find(({ name }) => name === 'p_ldap');
  expect([serverId, ...standbyIds].map((id) => after.elements[id].name)).toEqual(['kolab2', 'kolab1']);
});
