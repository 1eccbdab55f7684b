import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import * as designs from '../support/nfsDesigns.ts';

test.each(Object.entries(designs))('%s has no errors, and no warnings but of NFS 3', (name, make) => {
  const found = engine.analyze(make()).findings.filter(({ severity }) => severity !== 'info');
  expect(found.map(({ ruleId }) => ruleId)).toEqual(name === 'kernelNfs3OnDrbd' ? ['nas/nfs-3-locks'] : []);
});
