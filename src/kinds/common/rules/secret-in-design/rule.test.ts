import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const withParameter = (name: string, value: string) =>
  change('drbd-single-primary', { 'fence-alice': { parameters: [{ name, value }] } });

ruleCases(rule, {
  bad: {
    'a fence password': {
      design: withParameter('passwd', 'example'),
      reports: ['fence-alice'],
      message: /^“Agent parameters” of fence_alice holds a secret\. The bundle asks for it on the hosts/,
      fixable: false,
    },
    'a password in a note': {
      design: change('drbd-single-primary', { 'server-alice': { note: 'BMC login\npassword: example' } }),
      reports: ['server-alice'],
      message: /^“Note” of alice holds a secret\. The bundle leaves it out/,
    },
  },
  good: {
    'a placeholder': withParameter('passwd', 'CHANGE_ME_bmc'),
    'the path of a script': withParameter('password_script', '/usr/local/bin/bmc-password'),
    'a secret that is an error': change('drbd-single-primary', {
      'mount-alice-srv-kolab': { options: ['password=example'] },
    }),
  },
});
