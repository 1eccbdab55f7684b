import { expect, test } from 'vitest';
import { change, extend } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { RECOVERY } from '#tests/sites/designs.ts';
import { Address } from '../../model/elements/index.ts';
import { rule } from './rule.ts';

const PAIR = 'drbd-single-primary';
const bad = (template, id, fields) => ({ design: change(template, { [id]: fields }), reports: [id] });
const IPV6 = { 'network-replication': { cidr: 'fd00::/64' }, 'address-alice-replication': { ip: 'fd00::31' } };

ruleCases(rule, {
  bad: {
    'a server': {
      ...bad(PAIR, 'address-bob-replication', { ip: 'fd00::32' }),
      message: /^bob uses IPv6 \(fd00::32\), but replication is an IPv4 network/,
    },
    'a server that stays on IPv4': { design: change(PAIR, IPV6), reports: ['address-bob-replication'] },
    'a filer': bad('nas', 'filer-nas1', { ip: 'fd00::41' }),
    'a NAS head': bad('nas', 'filer-nas1', { headIps: ['10.10.1.42', 'fd00::43'] }),
    'a routed subnet': bad(RECOVERY, 'subnet-replication', { cidr: 'fd00::/64' }),
  },
  good: {
    'one IPv6 network beside IPv4 networks': change(PAIR, { ...IPV6, 'address-bob-replication': { ip: 'fd00::32' } }),
    'another subnet of the same version': change(PAIR, { 'address-bob-replication': { ip: '10.9.9.9' } }),
    'the subnet cannot be read': change(PAIR, { ...IPV6, 'network-replication': { cidr: 'x' } }),
    'a virtual IP address, which has its own rule': change(PAIR, { 'floating-address-192-0-2-10': { ip: 'fd00::10' } }),
  },
});

test('names the field that holds the address', () => {
  expect(findingOf(rule, change('nas', { 'filer-nas1': { ip: 'fd00::41' } })()).field).toBe('ip');
});

test('an address is cut off if another address of its network has the other version, also outside its cluster', () => {
  const subnetOnly = change(PAIR, { 'network-replication': { cidr: 'fd00::/64' } });
  const withStranger = extend(subnetOnly, (build) => {
    const serverId = build.server('carol', {});
    build.add(Address, 'address-carol', 'fd00::33', { serverId, networkId: 'network-replication', ip: 'fd00::33' });
  });
  expect(findingOf(rule, subnetOnly()).effect).toBeUndefined();
  expect(findingOf(rule, withStranger()).effect).toMatchObject({ type: 'starts-down' });
});
