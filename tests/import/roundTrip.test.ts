import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeDifference, findDifferences } from '../../src/engine/findDifferences.ts';
import { generator } from '../../src/engine/generator.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { variants } from '../variants/index.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { everyNth, sample } from '../support/full.ts';

/** The files of a bundle that are imported together. */
const SELECTIONS = {
  'all files': /^(?:hosts|cluster|gluster)\//,
  'etc and the CIB': /\/etc\/|cib\.xml/,
  'DRBD files': /\/drbd\.(?:d|conf)/,
  'the CIB': /cib\.xml/,
  'crm commands': /crm-commands/,
  'corosync.conf': /corosync\.conf/,
  'drbd-reactor files': /\.toml$/,
  fstab: /fstab/,
  exports: /exports/,
  'multipath.conf': /multipath\.conf/,
  'Gluster commands': /^gluster\/setup/,
};

/** The import places colocated groups together, which overrides the servers that these designs prefer for them. */
const OVERRIDDEN = new Set(['placement', 'placement-drbd-together']);

/** What the files show although the design does not: the absence of a cluster, and root access that no known service needs. */
const FROM_PARTIAL_FILES = new Set(['cluster/managed-server-outside-cluster', 'nas/root-on-the-share']);

function filesOf(design: Design) {
  return generator
    .configs(engine.analyze(design))
    .map(({ path, lines }) => ({ name: path, text: lines.map(({ text }) => text).join('\n'), isFound: true }));
}

function imported(files: ReturnType<typeof filesOf>): Design {
  const result = importConfig(files, { newId: sequentialIds() });
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value.design;
}

const drift = (design: Design, config: Design) =>
  findDifferences({ design, isConfig: false }, { design: config, isConfig: true });

describe.each(sample(variants, everyNth(8)).map((variant, turn) => ({ ...variant, turn })))(
  '$id',
  ({ id, design: make, turn }) => {
    test('its configuration files import without a difference and without new findings', () => {
      const design = make();
      const own = new Set(engine.analyze(design).findings.map(({ ruleId }) => ruleId));
      const files = filesOf(design);
      const present = Object.entries(SELECTIONS).filter(([, pattern]) => files.some(({ name }) => pattern.test(name)));
      // The sample has all files of its variants, and the other selections in turn.
      for (const [selection, pattern] of sample(present, (_, at) => at === 0 || at === turn % 11)) {
        const selected = files.filter(({ name }) => pattern.test(name));
        const config = imported(selected);
        const differences = drift(design, config).filter(
          ({ field }) => !OVERRIDDEN.has(id) || (field !== 'serverId' && field !== 'role'),
        );
        expect(
          differences.map((one) => `${selection}: ${describeDifference(one, ['the design', 'the files'])}`),
        ).toEqual([]);
        const added = findingsOf(config).filter(({ ruleId }) => !own.has(ruleId) && !FROM_PARTIAL_FILES.has(ruleId));
        expect(added.map(({ ruleId, message }) => `${selection}: ${ruleId}: ${message}`)).toEqual([]);
      }
    });
  },
);

describe('a change of the design after its bundle was generated', () => {
  const variant = (id: string): Design => variants.find((one) => one.id === id)!.design();
  test.each<[string, string, object, string]>([
    ['gallery-groupware', 'drbd-resource', { port: 7800 }, 'port'],
    ['gallery-groupware', 'drbd-resource', { protocol: 'B' }, 'protocol'],
    ['gallery-groupware', 'drbd-resource', { afterSb0pri: 'disconnect' }, 'afterSb0pri'],
    ['gallery-groupware', 'drbd-volume', { minor: 9 }, 'minor'],
    ['gallery-groupware', 'cluster', { token: 9000 }, 'token'],
    ['gallery-groupware', 'cluster', { noQuorumPolicy: 'freeze' }, 'noQuorumPolicy'],
    ['gallery-groupware', 'member', { nodeId: 7 }, 'nodeId'],
    ['gallery-groupware', 'fence-device', { ip: '10.3.1.99' }, 'ip'],
    ['gallery-groupware', 'gluster-volume', { pingTimeout: 33 }, 'pingTimeout'],
    ['gallery-groupware', 'export', { commit: 'async' }, 'commit'],
    ['gallery-groupware', 'export', { version: '4.1' }, 'version'],
    ['gallery-groupware', 'filesystem', { fsType: 'ext4' }, 'fsType'],
    ['gallery-groupware', 'mount', { options: ['nodev'] }, 'options'],
    ['gallery-ha-nfs', 'export', { fsid: 7 }, 'fsid'],
    ['san', 'lun', { wwid: '3600140500000000000000000000000ff' }, 'wwid'],
    ['san', 'san-array', { whenNoPath: 'queue' }, 'whenNoPath'],
  ])('%s: %s %j is the only difference', (id, type, fields, field) => {
    const design = variant(id);
    const changed = patchElement(design, elementsOf(design, type)[0].id, { ...fields });
    const config = imported(filesOf(design).filter(({ name }) => SELECTIONS['all files'].test(name)));
    expect(drift(changed, config)).toEqual([
      expect.objectContaining({ change: 'changed', type, field, origin: expect.anything() }),
    ]);
  });

  test.each(['drbd-resource', 'service', 'floating-address', 'fence-device', 'gluster-volume', 'brick', 'export'])(
    'a %s that only one side has is listed',
    (type) => {
      const design = variant('gallery-groupware');
      const smaller = engine.remove(design, [elementsOf(design, type)[0].id]);
      const config = imported(filesOf(design).filter(({ name }) => SELECTIONS['all files'].test(name)));
      expect(drift(smaller, config)).toContainEqual(expect.objectContaining({ change: 'added', type }));
      expect(drift(design, engine.remove(config, [elementsOf(config, type)[0].id]))).toContainEqual(
        expect.objectContaining({ change: 'removed', type }),
      );
    },
  );

  test('two designs are matched by name, and compared in every field', () => {
    const design = variant('gallery-groupware');
    const compare = (other: Design) => findDifferences({ design, isConfig: false }, { design: other, isConfig: false });
    const ids = new RegExp(
      `"(${Object.keys(design.elements)
        .filter((id) => id.includes('-'))
        .join('|')})"`,
      'g',
    );
    const text = JSON.stringify(design)
      .replace(/"type":"/g, '"type":"#')
      .replace(ids, '"x-$1"')
      .replaceAll('"type":"#', '"type":"');
    expect(compare(JSON.parse(text) as Design)).toEqual([]);
    expect(compare(patchElement(design, elementsOf(design, 'disk')[0].id, { media: 'nvme' }))).toEqual([
      expect.objectContaining({ type: 'disk', field: 'media', first: 'none', second: 'nvme' }),
    ]);
  });
});
