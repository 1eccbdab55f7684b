import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { ipmiDesign, redfishDesign } from '#tests/support/fencingDesigns.ts';
import { rule } from './rule.ts';

const alice = (fields: Record<string, unknown>) => change(redfishDesign, { 'fence-alice': fields });
const named = (name: string) => [{ name, value: '1' }];
const reports = ['fence-alice'];

ruleCases(rule, {
  bad: {
    'a misspelled parameter': {
      design: alice({ parameters: named('ssl_insecur') }),
      reports,
      message: /does not have/,
    },
    'on a built-in agent': { design: change(ipmiDesign, { 'fence-alice': { parameters: named('ssl') } }), reports },
    'no username': { design: alice({ userName: undefined }), reports, message: /"username".*requires/ },
  },
  good: {
    Redfish: redfishDesign,
    'a parameter of Pacemaker': alice({ parameters: named('pcmk_off_retries') }),
    'a deprecated name': alice({ userName: undefined, parameters: named('login') }),
    'an imported device': alice({ parameters: named('ssl_insecur'), imported: { file: 'cib.xml', line: 1, text: '' } }),
  },
});

test('a waiver that an earlier release stored still applies', () => {
  const design = alice({ parameters: named('newer') })();
  const ruleId = 'cluster/fence-agent-mismatch';
  const waivers = { [`${ruleId} fence-alice`]: { ruleId, elementId: 'fence-alice', reason: 'Newer agent' } };
  const found = (one) => engine.analyze(one).findings.filter(({ message }) => message.includes('"newer"'));
  expect(found(design)).toMatchObject([{ ruleId: rule.id }]);
  expect(found({ ...design, waivers })).toMatchObject([
    { ruleId, waived: 'Newer agent', effect: found(design)[0].effect },
  ]);
});
