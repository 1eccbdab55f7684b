import { describe, expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import { generator } from '../../src/engine/generator.ts';
import { iscsiDesign, targetWith } from '../variants/iscsiVariants.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { editedFiles, type FileEdits } from './editedFiles.ts';
import { completed, importFiles } from './runningCluster.ts';

const IQN = 'iqn.2024-01.org.example:store';
const BLOCK = 'ocf:heartbeat:portblock params ip=192.0.2.10 portno=3260 protocol=tcp';
const CONSTRAINTS = `colocation on_data inf: g ms_data:Master
order after_data Mandatory: ms_data:promote g:start
`;
const CRM = `node 1: oak
node 2: elm
primitive data ocf:linbit:drbd params drbd_resource=r0
ms ms_data data meta notify=true
primitive vg ocf:heartbeat:LVM-activate params vgname=vg0 vg_access_mode=system_id
primitive off ${BLOCK} action=block
primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.10 cidr_netmask=24
primitive store ocf:heartbeat:iSCSITarget params iqn=${IQN} implementation=lio-t portals=192.0.2.10:3260 allowed_initiators="iqn.2024-01.org.example:b iqn.2024-01.org.example:a"
primitive mail ocf:heartbeat:iSCSILogicalUnit params target_iqn=${IQN} lun=1 path=/dev/vg0/mail scsi_sn=aaaa0001
primitive files ocf:heartbeat:iSCSILogicalUnit params target_iqn=${IQN} lun=2 path=/dev/vg0/files emulate_tpu=1
primitive on ${BLOCK} action=unblock
group g vg off vip store mail files on
${CONSTRAINTS}location prefer g 50: oak
property cluster-name=store stonith-enabled=false no-quorum-policy=ignore
`;

const DRBD = `resource r0 { device /dev/drbd0; disk /dev/sdb; meta-disk internal;
  on oak { address 10.1.0.1:7788; }
  on elm { address 10.1.0.2:7788; }
}
`;

const imported = (edits: FileEdits[string] = []): Design =>
  importFiles(editedFiles({ 'crm.txt': edits }, { 'crm.txt': CRM, 'r0.res': DRBD })).design;
const rolesOf = (design: Design): string[] => elementsOf(design, 'service').map(({ name, role }) => `${name} ${role}`);
const changedFields = (design: Design, config: Design) =>
  findDifferences({ design, isConfig: false }, { design: config, isConfig: true }).map(({ field }) => field);

/** The files lack some addresses of the nodes, which a bundle needs. */
function withAddresses(design: Design): Design {
  return elementsOf(design, 'address').reduce(
    (current: Design, { id, ip }, at) =>
      ip === '' ? patchElement(current, id, { ip: `192.0.2.${at + 21}` }) : current,
    completed(design),
  );
}

function cibOf(design: Design): string {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path === 'cluster/cib.xml');
  return file?.lines.map(({ text }) => text).join('\n') ?? '';
}

/** The id and the parameters of each member of the group in the bundle. */
function membersOf(design: Design): string[] {
  const [group] = /<group [^]*<\/group>/.exec(cibOf(design)) ?? [''];
  return [...group.matchAll(/<primitive id="([^"]+)"[^]*?<\/instance_attributes>/g)].map(([text, id]) =>
    [id, ...[...text.matchAll(/name="([^"]+)" value="([^"]*)"/g)].map(([, name, value]) => `${name}=${value}`)].join(
      ' ',
    ),
  );
}

describe('an imported iSCSI target', () => {
  test('is one service with its LUNs, which fails over', () => {
    const design = imported();
    expect(elementsOf(design, 'service')).toMatchObject([
      {
        name: 'store',
        role: 'iscsi',
        iqn: IQN,
        allowedInitiators: ['iqn.2024-01.org.example:b', 'iqn.2024-01.org.example:a'],
        blocksPort: true,
        rawVolumes: [
          { logicalVolume: 'mail', lun: 1 },
          { logicalVolume: 'files', lun: 2 },
        ],
      },
    ]);
    expect(simulateDesign(design, { fail: ['oak'] }).report).toContain('store is running on elm');
  });

  test('keeps its resource ids, parameters and order in the bundle', () => {
    const members = membersOf(withAddresses(imported()));
    expect(members.map((text) => text.split(' ')[0])).toEqual(['vg', 'off', 'vip', 'store', 'mail', 'files', 'on']);
    expect(members.slice(4, 6)).toEqual([
      `mail lun=1 path=/dev/vg0/mail scsi_sn=aaaa0001 target_iqn=${IQN}`,
      `files emulate_tpu=1 lun=2 path=/dev/vg0/files target_iqn=${IQN}`,
    ]);
  });

  test('removing the first LUN leaves the second unchanged', () => {
    const design = withAddresses(imported());
    const [{ id, rawVolumes }] = elementsOf(design, 'service');
    expect(membersOf(patchElement(design, id, { rawVolumes: rawVolumes.slice(1) }))).toEqual(
      membersOf(design).filter((text) => !text.startsWith('mail ')),
    );
  });

  test('without constraints toward DRBD has findings', () => {
    const rulesOf = (crm: string) =>
      findingsOf(importFiles({ 'crm.txt': crm.replace('/dev/vg0/mail', '/dev/drbd0'), 'r0.res': DRBD }).design)
        .map(({ ruleId }) => ruleId)
        .filter((id) => /(colocation|order)-missing/.test(id));
    expect(rulesOf(CRM)).toEqual([]);
    expect(rulesOf(CRM.replace(CONSTRAINTS, '')).sort()).toEqual([
      'cluster/colocation-missing',
      'cluster/order-missing',
    ]);
  });

  test('what the preset cannot express stays a custom service', () => {
    expect(rolesOf(imported([['implementation=lio-t', 'implementation=tgt']]))).toContain('store custom');
    expect(rolesOf(imported([['/dev/vg0/files', '/srv/files.img']]))).toEqual(['store iscsi', 'files custom']);
    expect(rolesOf(imported([['action=unblock', 'action=block']]))).toEqual(['off custom', 'store iscsi', 'on custom']);
  });
});

describe('the comparison of a drawn target with a configuration', () => {
  const config = () => importFiles({ 'cib.xml': cibOf(iscsiDesign()) }).design;

  test.each([
    [{}, []],
    [{ allowedInitiators: [] }, ['allowedInitiators']],
    [{ blocksPort: true }, ['blocksPort']],
    [{ rawVolumes: [{ storageId: 'drbd-lun0-volume-0', lun: 3 }] }, ['rawVolumes']],
  ])('%j differs in %j', (fields, expected) => {
    expect(changedFields(targetWith(fields)(), config())).toEqual(expected);
  });
});
