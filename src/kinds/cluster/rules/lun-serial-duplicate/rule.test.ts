import { findingsOf } from '#tests/import/findingsOf.ts';
import { importFiles } from '#tests/import/runningCluster.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { expect, test } from 'vitest';
import { rule } from './rule.ts';

const IQN = 'iqn.2026-01.org.example';
const unit = (id: string, more = '', target = 'a'): string =>
  `primitive ${id} iSCSILogicalUnit target_iqn=${IQN}:${target} lun=${id.at(-1)} path=/srv/db/${id} ${more}\n`;
const pair = (first: string, second = first, id = 'lun') => ({
  'crm.txt': [['property ', `${unit(`${id}1`, first)}${unit(`${id}2`, second)}property `]] as const,
});

fileRuleCases(rule, {
  bad: {
    'one serial number twice': [pair('scsi_sn=abc'), 'primitive lun2'],
    'the default of another LUN': [pair('', 'scsi_sn=333f8b44'), 'primitive lun2'],
    'ids that tgt cuts to the same SCSI ID': [pair('implementation=tgt', undefined, 'p_iscsi_database_'), 'database_2'],
  },
  good: {
    'the defaults of different ids': pair(''),
    'different serial numbers': pair('scsi_sn=abc', 'scsi_sn=abd'),
    'long ids with LIO': pair('', '', 'p_iscsi_database_'),
    'devices that are passed through': pair('scsi_sn=abc liot_bstype=pscsi'),
  },
});

function clusterOf(name: string, host: string, more = ''): string {
  const allowed = host && `allowed_initiators=${IQN}:${host}`;
  return `node 1: ${name}1\nnode 2: ${name}2\nprimitive target iSCSITarget iqn=${IQN}:${name} ${allowed}
${unit('disk1', more, name)}group export target disk1\nproperty cluster-name=${name}\n`;
}

test.each([
  ['one initiator', 'app', '', 1],
  ['any initiator', '', '', 1],
  ['separate initiators', 'web', '', 0],
  ['a serial number in one', 'app', 'scsi_sn=abc', 0],
])('two clusters with the same resource id and %s', (_, host, more, count) => {
  const { design } = importFiles({ 'a.txt': clusterOf('east', 'app'), 'b.txt': clusterOf('west', host, more) });
  const messages = findingsOf(design).flatMap(({ ruleId, message }) => (ruleId === rule.id ? message : []));
  const expected = /^disk1 of west and disk1 of east have the same scsi_sn, which the agent derives/;
  expect(messages).toEqual(Array.from({ length: count }, () => expect.stringMatching(expected)));
});
