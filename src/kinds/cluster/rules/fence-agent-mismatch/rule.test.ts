import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { redfishDesign } from '#tests/support/fencingDesigns.ts';
import { rule } from './rule.ts';

const alice = (fields: Record<string, unknown>) => change(redfishDesign, { 'fence-alice': fields });
const named = (name: string) => [{ name, value: '1' }];
const reports = ['fence-alice'];

ruleCases(rule, {
  bad: {
    'a misspelled agent': { design: alice({ agentName: 'fence_redfsh' }), reports, message: /not among/ },
    'an unknown parameter of an imported device': {
      design: alice({ parameters: named('ssl_insecur'), imported: { file: 'cib.xml', line: 1, text: '' } }),
      reports,
      message: /does not have/,
    },
    'storage fencing as power control': {
      design: alice({ agentName: 'fence_scsi', ip: '', userName: undefined, parameters: [] }),
      reports,
      message: /only revokes/,
    },
  },
  good: {
    Redfish: redfishDesign,
    'an invalid name has its own finding': alice({ agentName: 'a b' }),
  },
});
