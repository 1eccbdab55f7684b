import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { memoize } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { defineRule, type RuleContext } from '#core/rules/rule.ts';
import { lastOptionValue, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import { Cluster } from '../../model/elements.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { bundledPrimitives } from '../bundledPrimitives.ts';

interface Identity {
  readonly cluster: Cluster;
  readonly unit: CibPrimitive;
  readonly name: 'scsi_sn' | 'scsi_id';
  readonly value: string;
  readonly isDefault: boolean;
  /** Empty if the target does not list them. */
  readonly initiators: readonly string[];
}

export const rule = defineRule({
  id: 'cluster/lun-serial-duplicate',
  title: 'Two iSCSI LUNs have the same serial number',
  severity: 'error',
  remedy:
    'Log the initiators out of one of the LUNs, and give it a unique scsi_sn or scsi_id. Then import the files again, or waive this finding.',
  sources: [{ title: 'ocf_heartbeat_iSCSILogicalUnit(7)' }],
  appliesTo: [Cluster],
  needsImport: true,
  field: 'manager',
  scope: 'design',
  check: (cluster, context) =>
    identitiesIn(context).flatMap(([first, ...others]) =>
      others.flatMap((own, at) => {
        const other = own.cluster === cluster && [first, ...others.slice(0, at)].find((one) => mayMeet(one, own));
        if (!other) return [];
        const { unit, name, isDefault } = own;
        const cause = isDefault ? ', which the agent derives from the resource id' : '';
        return {
          message: `${unit.id} of ${cluster.name} and ${other.unit.id} of ${other.cluster.name} have the same ${name}${cause}. An initiator that uses both takes them for one disk.`,
          related: other.cluster === cluster ? [] : [other.cluster.id],
          ...(unit.at && { origin: { ...unit.at, text: '' } }),
        };
      }),
    ),
});

/** The identities of all imported LUNs, with the equal ones together. */
const identitiesIn = memoize((context: RuleContext) => {
  const all = context.index.all(Cluster).flatMap((cluster) => {
    const hasUnits = importedCibOf(cluster)?.resources.some((one) => one.form === 'primitive' && isUnit(one));
    const primitives = (hasUnits && bundledPrimitives(cluster, context)?.primitives) || [];
    const targets = new Map(primitives.map(({ parameters }) => [lastOptionValue(parameters, 'iqn'), parameters]));
    return primitives.filter(isUnit).flatMap((unit) => {
      const target = targets.get(lastOptionValue(unit.parameters, 'target_iqn') ?? '') ?? [];
      const initiators = lastOptionValue(target, 'allowed_initiators')?.match(/\S+/g) ?? [];
      return identitiesOf(unit).map((identity): Identity => ({ ...identity, cluster, unit, initiators }));
    });
  });
  return [...groupBy(all, ({ name, value }) => `${name} ${value}`).values()];
});

function isUnit({ agent }: CibPrimitive): boolean {
  return agent.type === 'iSCSILogicalUnit';
}

/** By default, the serial number is the start of the MD5 digest of the resource id, and the SCSI ID is the first 16 characters of that id. LIO has no SCSI ID. */
function identitiesOf({ id, parameters }: CibPrimitive): readonly Pick<Identity, 'name' | 'value' | 'isDefault'>[] {
  const read = (name: Identity['name'], derived: string): Pick<Identity, 'name' | 'value' | 'isDefault'> => {
    const given = lastOptionValue(parameters, name);
    return { name, value: given ?? derived, isDefault: given === undefined };
  };
  // A device that is passed through reports its own identity.
  if (lastOptionValue(parameters, 'liot_bstype') === 'pscsi') return [];
  const hasScsiId = /^(?:tgt|iet)$/.test(lastOptionValue(parameters, 'implementation') ?? '');
  const serial = bytesToHex(md5(utf8ToBytes(id))).slice(0, 8);
  const identities = [read('scsi_sn', serial), ...(hasScsiId ? [read('scsi_id', id.slice(0, 16))] : [])];
  return identities.filter(({ value }) => value !== '');
}

function mayMeet({ initiators: a }: Identity, { initiators: b }: Identity): boolean {
  return a.length === 0 || b.length === 0 || a.some((name) => b.includes(name));
}
