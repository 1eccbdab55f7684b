import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { engine } from '#engine/engine.ts';
import { Export } from '#kinds/nas/index.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'the mount stays behind': {
      design: change('drbd-single-primary', { 'mount-alice-srv-kolab': { standbyIds: [] } }),
      reports: ['service-database', 'service-imap', 'service-ldap', 'service-smtp', 'service-web'],
      message: /can fail over to bob/,
      fixable: true,
    },
    'a volume is mounted on one of them only': {
      design: change('glusterfs', { 'mount-kolab2-srv-kolab': null }),
      reports: ['service-database', 'service-imap', 'service-ldap', 'service-smtp', 'service-web'],
      fixable: true,
    },
    'the data lies on the OS disk': {
      design: change('drbd-single-primary', { 'service-imap': { dataPath: '/var/spool/imap' } }),
      reports: ['service-imap'],
      message: /can fail over to bob, but its data at \/var\/spool\/imap remains on the OS disk of alice/,
      fixable: true,
    },
    'the log lies on the OS disk': {
      design: change('drbd-single-primary', { 'service-database': { logPath: '/var/lib/mysql-log' } }),
      reports: ['service-database'],
      message: /but its log at \/var\/lib\/mysql-log remains on the OS disk of alice/,
    },
    'the mount of the log stays behind': {
      design: change('drbd-cross-link', {
        'service-database': { logPath: '/srv/imap/binlog' },
        'service-imap': null,
        'service-smtp': null,
        'mount-bob-srv-imap': { serverId: 'server-alice', standbyIds: [] },
      }),
      reports: ['service-database'],
      message: /where the data of \/srv\/imap is not mounted/,
    },
    'the same volume is mounted at another path': {
      design: change('drbd-dual-primary', { 'mount-alice-srv-data': { path: '/srv/other' } }),
      reports: ['service-database', 'service-imap', 'service-ldap', 'service-smtp', 'service-web'],
      fixable: true,
    },
    'another source is mounted there': {
      design: change(
        extend('nas', (build) => {
          build.mount('/srv/kolab/imap', build.filesystem(build.dataDisk('server-kolab2', '/dev/sdx'), 'xfs'), [
            'server-kolab2',
          ]);
        }),
        {},
      ),
      reports: ['service-imap'],
    },
  },
  good: {
    'web pages are installed on both': change('drbd-single-primary', { 'service-web': { dataPath: '/var/www' } }),
    'the mount moves along': template('drbd-single-primary'),
    'both servers mount the export': template('nas'),
    'it stays where it is': change('drbd-single-primary', {
      'mount-alice-srv-kolab': { standbyIds: [] },
      'service-database': null,
      'service-ldap': null,
      'service-smtp': null,
      'service-web': null,
      'service-imap': { standbyIds: [] },
    }),
    'a log on the OS disk of its only server': change('drbd-single-primary', {
      'service-database': { logPath: '/var/lib/mysql-log', standbyIds: [] },
    }),
  },
});

test('a fix leaves a mount alone that holds the data of another service', () => {
  const archive = extend('nas', (build) => {
    const {
      id: _id,
      type: _type,
      name: _name,
      order: _order,
      ...share
    } = template('nas')().elements['export-kolab'] as Export;
    build.add(Export, 'export-archive', 'Archive', { ...share, path: '/export/archive', fsid: 2 });
  });
  const design = change(archive, {
    'mount-kolab2-srv-kolab': { sourceId: 'export-archive' },
    'service-database': { serverId: 'server-kolab2', standbyIds: [] },
  })();
  const fixes = engine.analyze(design).findings.flatMap(({ ruleId, fix }) => (ruleId === rule.id && fix ? [fix] : []));
  expect(fixes).not.toEqual([]);
  for (const { edit } of fixes) {
    const after = edit(design, (type) => type);
    expect(after.elements['mount-kolab2-srv-kolab']).toEqual(design.elements['mount-kolab2-srv-kolab']);
  }
});

const unmounted = change('glusterfs', { 'mount-kolab2-srv-kolab': null });

test.each([
  ['has no mount', unmounted, /^Also mount gv0/],
  [
    'has a mount without a source',
    change('glusterfs', { 'mount-kolab2-srv-kolab': { sourceId: undefined } }),
    /^Also mount gv0/,
  ],
  [
    'has no replica',
    change('drbd-single-primary', { 'drbd-kolab-bob': null, 'mount-alice-srv-kolab': { standbyIds: [] } }),
    /^Remove bob/,
  ],
  [
    'has a mount that would be hidden',
    extend(unmounted, (build) => {
      const sourceId = build.filesystem(build.dataDisk('server-kolab2', '/dev/sdx'), 'xfs');
      build.mount('/srv/kolab/archive', sourceId, ['server-kolab2']);
    }),
    /^Remove Kolab Server 2/,
  ],
])('the fix for a standby server that %s', (_, make, label) => {
  expect(findingOf(rule, make()).fix?.label).toMatch(label);
});

test.each(['service-smtp', 'service-database'])('the data of %s is moved to DRBD, but not to NFS', (id) => {
  const fixIn = (name) => findingOf(rule, change(name, { [id]: { dataPath: '/var/data' } })()).fix?.label ?? '';
  expect(fixIn('drbd-single-primary')).toMatch(/^Store the data/);
  expect(fixIn('nas')).not.toMatch(/^Store the data/);
});
