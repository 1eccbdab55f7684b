import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

const serving = (fields) =>
  edited('nas', (builder) => {
    builder.add({ type: 'box' }, 'box', 'Desktops', { icon: 'users' });
    builder.patch({ [builder.newest('export')]: fields });
  });
const { id } = Object.values(template('nas')().elements).find(({ type }) => type === 'export');

ruleCases(rule, {
  bad: {
    'host bits': { design: serving({ externalClients: ['10.20.0.5/16'] }), reports: [id] },
    'a mistyped address': { design: serving({ externalClients: ['10.20.0'] }), reports: [id] },
    'a box without an address': {
      design: serving({ clientBoxIds: ['box'] }),
      reports: ['box'],
      message: /has no address/,
    },
    'a box with a mistyped address': {
      design: change(serving({ clientBoxIds: ['box'] }), { box: { address: '10.20.0' } }),
      reports: ['box'],
      message: /10\.20\.0.* in Desktops is not a subnet/,
    },
  },
  good: { 'a subnet and a name': serving({ externalClients: ['10.20.0.0/16', 'backup.example.org'] }) },
});
