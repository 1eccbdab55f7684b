import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { hypervisorDesign, redfishDesign, sbdOnLunDesign, switchedPduDesign } from '#tests/support/fencingDesigns.ts';
import { Lun } from '#kinds/san/index.ts';
import { rule } from './rule.ts';

const plug = (text: string) => ({ plugs: [{ targetId: 'server-alice', plug: text }] });
const sbdOn = (count: number) => {
  const diskIds = Array.from({ length: count }, (_, at) => `lun-sbd-${at}`);
  const luns = extend(sbdOnLunDesign, (build) => {
    const lun = { arrayId: 'san-array', size: 1024 ** 2, wwid: '', volumeGroup: '', initiatorIds: [] };
    for (const [at, id] of diskIds.entries()) build.add(Lun, id, id, { ...lun, number: at + 2, alias: `sbd${at}` });
  });
  return change(luns, { sbd: { diskIds } });
};

ruleCases(rule, {
  bad: {
    'outlets with a semicolon': {
      design: change(switchedPduDesign, { 'pdu-a': plug('1;2') }),
      reports: ['pdu-a'],
      message: /The outlet of pdu_a is "1;2".*numbers from 1 to 999/,
      fixable: false,
    },
    'outlet 0': { design: change(switchedPduDesign, { 'pdu-a': plug('0') }), reports: ['pdu-a'] },
    'an empty machine name': {
      design: change(hypervisorDesign, { 'fence-alice': plug('') }),
      reports: ['fence-alice'],
      message: /has no VM name/,
    },
    'two machines': { design: change(hypervisorDesign, { 'fence-alice': plug('a,b') }), reports: ['fence-alice'] },
    'a login with a blank': {
      design: change('drbd-single-primary', { 'fence-bob': { userName: 'root user' } }),
      reports: ['fence-bob'],
      message: /username/,
    },
    'a watchdog that is no path': {
      design: change(sbdOnLunDesign, { sbd: { watchdogDevice: 'watchdog0' } }),
      reports: ['sbd'],
      message: /watchdog/,
    },
    'a package with a blank': {
      design: change(redfishDesign, { 'fence-bob': { agentPackage: 'fence agents' } }),
      reports: ['fence-bob'],
      message: /agent package/,
    },
    'four SBD disks': { design: sbdOn(4), reports: ['sbd'], message: /has 4 disks/ },
  },
  good: {
    'outlets of two supplies': change(switchedPduDesign, { 'pdu-a': plug('1,2') }),
    'a machine': hypervisorDesign,
    'a login': change('drbd-single-primary', { 'fence-bob': { userName: 'cluster@ipmi' } }),
    'another watchdog': change(sbdOnLunDesign, { sbd: { watchdogDevice: '/dev/watchdog1' } }),
    'no value told': template('drbd-single-primary'),
    'IPMI has no outlets': change('drbd-single-primary', { 'fence-bob': plug('x y') }),
    'kdump asks for no login': change('drbd-single-primary', {
      'fence-bob': { agent: 'fence_kdump', userName: 'a b' },
    }),
    'three SBD disks': sbdOn(3),
    'an agent by name with its package': redfishDesign,
    'IPMI uses no package or watchdog': change('drbd-single-primary', {
      'fence-bob': { agentPackage: 'a b', watchdogDevice: 'watchdog0' },
    }),
  },
});
