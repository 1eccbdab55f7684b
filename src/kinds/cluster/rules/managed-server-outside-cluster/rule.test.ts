import { expect, test } from 'vitest';
import { change, draw, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import type { Design } from '#core/model/design.ts';
import { rule } from './rule.ts';

const onlyServices = draw((build) => {
  const servers = [build.server('alice', {}), build.server('bob', {})] as const;
  for (const role of ['haproxy', 'nginx', 'web'] as const) build.service(role, '', servers);
});

ruleCases(rule, {
  bad: {
    'bob left the cluster': {
      design: change('drbd-single-primary', { 'member-bob': null }),
      reports: ['server-bob'],
      message: /bob is configured to run/,
    },
    'a server with nothing but a replica that may be promoted': {
      design: change(tieBreakerDesign, {
        'member-bob': null,
        'mount-alice-srv-r0': { standbyIds: [] },
        'service-imap': { standbyIds: [] },
      }),
      reports: ['server-bob'],
    },
    'a server with a replica that may be promoted': {
      design: change(tieBreakerDesign, { 'member-bob': null }),
      reports: ['server-bob'],
    },
    'three services are all named': {
      design: onlyServices,
      reports: ['server-alice', 'server-bob'],
      message: /to run [^,]+, [^,]+, \w+ but is not/,
    },
    'a service on all of its servers': {
      design: change(onlyServices, {
        'service-haproxy': { runsOn: 'all' },
        'service-nginx': null,
        'service-web': null,
      }),
      reports: ['server-alice', 'server-bob'],
      message: /to run HAProxy but/,
    },
  },
  good: {
    'a tie-breaker without a disk needs no cluster manager': change(tieBreakerDesign, { 'member-charlie': null }),
    'both are members': template('drbd-single-primary'),
    'a server that runs nothing': extend('drbd-single-primary', (build) => {
      build.server('charlie', {});
    }),
    'only shared storage, which has its own rule': change('drbd-dual-primary', {
      'member-bob': null,
      ...Object.fromEntries(['ldap', 'database', 'imap', 'smtp', 'web'].map((role) => [`service-${role}`, null])),
    }),
  },
});

test('other software is suggested for services, but not for storage', () => {
  const labelsOf = (design: Design) =>
    findingOf(rule, design)
      .suggestions?.map(({ label }) => label)
      .join() ?? '';
  expect(labelsOf(onlyServices())).toContain('as failed over by other software');
  expect(labelsOf(change('drbd-single-primary', { 'member-bob': null })())).not.toContain('other software');
});
