import { AS_GFS2, WITH_DLM } from '#tests/import/runningCluster.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

const ON_LVM = ['device="/dev/drbd0"', 'device="/dev/vg1/db"'] as const;
const add = (lines: string) => ['property ', `${lines}\nproperty `] as const;
const moving = (agent: string) => ({
  'crm.txt': [ON_LVM, ['group g_db fs', 'group g_db vg fs'], add(`primitive vg ${agent}`)] as const,
});
const shared = (daemon: string, lines = '') => ({
  'crm.txt': [ON_LVM, ...AS_GFS2, WITH_DLM, add(`primitive lvm ${daemon}\nclone c_lvm lvm\n${lines}`)] as const,
});
const ACTIVATION = `primitive vg LVM-activate vgname=vg1 vg_access_mode=lvmlockd activation_mode=shared
clone c_vg vg
colocation vg_on_data inf: c_vg ms_data:Master`;

fileRuleCases(rule, {
  bad: {
    clvmd: [shared('clvm'), 'primitive lvm'],
    'another daemon in place of lvmlockd': [shared('o2cb', ACTIVATION), 'primitive lvm'],
    'a shared group that nothing activates': [shared('lvmlockd'), 'totem'],
    'the old agent': [moving('LVM volgrpname=vg1 exclusive=true'), 'primitive vg'],
    'another access mode': [moving('LVM-activate vgname=vg1 vg_access_mode=tagging'), 'primitive vg'],
  },
  good: {
    'a system ID': moving('LVM-activate vgname=vg1 vg_access_mode=system_id'),
    lvmlockd: shared('lvmlockd', ACTIVATION),
    'lvmlockd as a unit': shared('systemd:lvmlockd', ACTIVATION),
  },
});
