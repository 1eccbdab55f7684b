import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { guestsOnSan } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

const withoutAddress = change('drbd-cross-link', { 'floating-address-192-0-2-11': null });
const alone = (fields: Readonly<Record<string, unknown>>) =>
  change(withoutAddress, { 'service-database': null, 'service-ldap': fields });

ruleCases(rule, {
  bad: {
    'the address is gone': {
      design: change('drbd-cross-link', { 'floating-address-192-0-2-11': null }),
      reports: ['service-database', 'service-ldap'],
      fixable: true,
    },
    'a server has the first address, in another spelling': {
      design: change('drbd-cross-link', {
        'floating-address-192-0-2-11': null,
        'network-client': { cidr: '2001:db8::/64' },
        'address-alice-client': { ip: '2001:DB8::10' },
      }),
      reports: ['service-database', 'service-ldap'],
      fixable: true,
    },
    'one server is not on the client network': {
      design: change('drbd-cross-link', { 'floating-address-192-0-2-11': null, 'address-bob-client': null }),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'two client networks to choose from': {
      design: change('drbd-cross-link', {
        'floating-address-192-0-2-11': null,
        'network-replication': { purpose: 'client' },
      }),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'one server is in no cluster': {
      design: change('drbd-cross-link', { 'floating-address-192-0-2-11': null, 'member-bob': null }),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'the servers are in two clusters': {
      design: change(
        extend('drbd-cross-link', (build) => {
          const client = ['network-client'];
          build.cluster({ clusterName: 'other', serverIds: [], ringNetworkIds: client, fenceIps: [] });
        }),
        { 'floating-address-192-0-2-11': null, 'member-bob': { clusterId: 'cluster-other' } },
      ),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'the client network is full': {
      design: change('drbd-cross-link', {
        'floating-address-192-0-2-11': null,
        'network-client': { cidr: '192.0.2.32/30' },
        'address-alice-client': { ip: '192.0.2.33' },
        'address-bob-client': { ip: '192.0.2.34' },
      }),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'the client network is no subnet': {
      design: change('drbd-cross-link', {
        'floating-address-192-0-2-11': null,
        'network-client': { cidr: '192.0.2.1/24' },
      }),
      reports: ['service-database', 'service-ldap'],
      fixable: false,
    },
    'a custom service with a port': {
      design: alone({ role: 'custom', unit: 'redis', ports: ['6379'] }),
      reports: ['service-ldap'],
    },
  },
  good: {
    'guests have their own addresses': guestsOnSan,
    'an address follows the mount': template('drbd-single-primary'),
    'an address follows another service of the group': template('nas'),
    'the service stays where the cluster manager mounts its data': change('drbd-dual-primary', {
      'floating-address-192-0-2-21': null,
      'service-ldap': { standbyIds: [] },
      'service-database': { standbyIds: [] },
    }),
    'the service stays': change('nas', {
      'floating-address-192-0-2-10': null,
      'service-ldap': { standbyIds: [] },
      'service-database': { standbyIds: [] },
      'service-imap': { standbyIds: [] },
      'service-smtp': { standbyIds: [] },
      'service-web': { standbyIds: [] },
    }),
    'a custom service without ports': alone({ role: 'custom', unit: 'indexer', ports: [] }),
    'other software fails it over': alone({ failoverBy: 'other' }),
    'an agent in the group moves an address': change(withoutAddress, {
      'service-database': { role: 'custom', agent: 'ocf:heartbeat:aws-vpc-move-ip' },
    }),
  },
});

test('offers to drop an address only if there is no fix', () => {
  expect(findingOf(rule, withoutAddress()).gestures).toBeUndefined();
  expect(findingOf(rule, change(withoutAddress, { 'address-bob-client': null })()).gestures).toContainEqual({
    drop: { new: 'floating-address' },
    to: 'service-database',
  });
});
