import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { variants } from '#tests/variants/index.ts';
import { Site } from '../../model/elements/index.ts';
import type { Design } from '#core/model/design.ts';
import { rule } from './rule.ts';

const twoSites = (): Design => ({
  ...variants.find(({ id }) => id === 'gallery-drbd-two-sites')!.design(),
  separation: 'rack',
});
const witnessAtNorth = change(twoSites, { 'server-witness': { siteId: 'site-north' } });
const sanWith = (scale: Site['scale']) =>
  change(
    extend('san', (build) => ['a', 'b'].map((name) => build.add(Site, `site-${name}`, name, { scale }))),
    { 'server-kolab1': { siteId: 'site-a' }, 'server-kolab2': { siteId: 'site-a' }, 'san-array': { siteId: 'site-b' } },
  );

ruleCases(rule, {
  bad: {
    'the quorum device at a data site': {
      design: witnessAtNorth,
      reports: ['site-north'],
      message: /loss of North stops Database.* at South/,
    },
    'the same with the level site': {
      design: () => ({ ...witnessAtNorth(), separation: 'site' }),
      reports: ['site-north'],
    },
    'only BMCs for fencing': { design: change(twoSites, { watchdog: null }), reports: ['site-north'] },
    'the array at another site': {
      design: sanWith('site'),
      reports: ['site-b'],
      message: /although they have servers at a/,
    },
    'a single service': {
      design: change(sanWith('site'), {
        'service-ldap': null,
        'service-database': null,
        'service-imap': null,
        'service-smtp': null,
      }),
      reports: ['site-b'],
      message: /although it has a server at a/,
    },
  },
  good: {
    'a third site': twoSites,
    'all servers at one site': change(witnessAtNorth, { 'server-bob': { siteId: 'site-north' } }),
    'the array in another room': sanWith('room'),
  },
});
