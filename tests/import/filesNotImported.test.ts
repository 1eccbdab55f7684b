// Files that cannot be read, and printed files that a later command replaces.
import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { waiveFinding } from '../../src/core/edits/waive.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { decodeConfigFiles } from '../../src/platform/decodeConfigFiles.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { RUNNING_CLUSTER } from './formatSamples.ts';
import { importedCluster, importFiles } from './runningCluster.ts';

const gapsOf = (design) => findingsOf(design).filter(({ ruleId }) => ruleId === 'common/file-not-imported');

describe('a printed file', () => {
  const PATH = '/etc/iscsi/initiatorname.iscsi';
  const printed = (name) => `[root@oak ~]# cat ${PATH}\nInitiatorName=iqn.2026-01.org.example:${name}\n`;
  const importWith = (text) =>
    importFiles({
      'terminal.txt': `${printed('old')}${text}
[root@oak ~]# pcs cluster setup forest oak elm
[root@oak ~]# pcs resource create fs Filesystem device=/dev/vg1/db directory=/srv/db fstype=xfs`,
    });

  test.each([
    `echo InitiatorName=iqn.2026-01.org.example:new > ${PATH}`,
    `echo "InitiatorName=$(iscsi-iname)" >"${PATH}"`,
    `echo InitiatorName=x | sudo tee ${PATH}`,
    `cp /tmp/name ${PATH}`,
  ])('is left out after %s', (command) => {
    const { design, remarks } = importWith(`[root@oak ~]# ${command}`);
    expect(printDesign(design)).not.toContain('example:old');
    expect(remarks).toContainEqual({ place: 'terminal.txt:2', message: expect.stringContaining('line 3 changes') });
  });

  test.each([
    ['is printed again', `[root@oak ~]# sed -i s/old/new/ ${PATH}\n${printed('new')}`],
    ['a here-document writes', `[root@oak ~]# cat > ${PATH} <<EOF\nInitiatorName=iqn.2026-01.org.example:new\nEOF`],
  ])('has the content that %s', (_, text) => {
    const { design } = importWith(text);
    expect(elementsOf(design, 'san-initiator')[0].wwn).toBe('iqn.2026-01.org.example:new');
    expect(gapsOf(design)).toEqual([]);
  });

  test('is kept if another host writes its own', () => {
    expect(printDesign(importWith(`[root@elm ~]# echo x > ${PATH}`).design)).toContain('example:old');
  });
});

describe('an unreadable file', () => {
  const importWith = (file) => {
    const others = Object.entries(RUNNING_CLUSTER).map(([name, text]) => ({
      name,
      bytes: strToU8(text),
      isFound: true,
    }));
    return importConfig(decodeConfigFiles([...others, file]).value, { newId: sequentialIds() }).value;
  };
  const unopened = (name) => ({ name, bytes: new Uint8Array(), isFound: true, error: 'It cannot be read.' });

  test.each([
    ['a damaged archive', { name: 'elm.zip', bytes: strToU8('PK\u0003\u0004 cut off'), isFound: false }, 1],
    ['a protected resource file', unopened('r1.res'), 1],
    ['a protected key', unopened('authkey'), 0],
  ])('does not stop the others: %s', (_, file, errors) => {
    const { design, skipped } = importWith(file);
    expect(elementsOf(design, 'mount')).toHaveLength(1);
    expect(skipped.map(({ place }) => place)).toEqual([file.name]);
    expect(gapsOf(design)).toHaveLength(errors);
  });

  test('does not stop the others in the output of the collection script', () => {
    const text = `==> oak:/etc/exports <==\nsrv *(rw)\n==> oak:/etc/drbd.d/r0.res <==\n${RUNNING_CLUSTER['r0.res']}`;
    const { design } = importFiles({ 'oak.txt': text });
    expect(elementsOf(design, 'drbd-resource')).toHaveLength(1);
    expect(gapsOf(design)).toMatchObject([{ origin: { line: 2 } }]);
  });

  test('blocks a plan from that state, until the finding is waived', () => {
    const design = importedCluster({ 'r1.res': 'resource r1 {' });
    const planTo = (target) => planChange({ design, isConfig: true }, target);
    expect(planTo(design).error.problems[0].message).toMatch(/^The current state is incomplete\. r1\.res:1: /);
    expect(planTo(waiveFinding(gapsOf(design)[0], 'Unused.')(design, () => '')).ok).toBe(true);
  });
});
