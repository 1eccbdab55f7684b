import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { printSize } from '#core/model/size.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/service.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { isIscsiTarget, lunsOf, portalAddressesOf } from '../../model/services/iscsiTarget.ts';
import { logicalVolumesOn } from '../../model/storage/logicalVolumes.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';

const ON_INITIATORS = '# On each initiator:';

const BEFORE_STOP = { phase: 'cluster', stage: 'data-check', rank: -3 } as const;

/** Initiators are not in the design. They keep trying a portal that has gone, until their timeout fails all I/O. */
export function initiatorSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  const targets = configuredServices(before.index).filter((one) => isIscsiTarget(one, before.index.design.targetOs));
  return targets.flatMap((old) => {
    const service = after.index.find(Service, old.id);
    const now = service ? portalAddressesOf(service, after.index) : [];
    const losesLun = unitsOf(old).some((unit) => !unitsOf(service ?? old).includes(unit));
    const gone = portalAddressesOf(old, before.index).filter(
      (ip) => losesLun || old.iqn !== service?.iqn || !now.includes(ip),
    );
    if (gone.length === 0) return service ? barredSteps(old, service) : [];
    const idsOf = ({ index }: ChangeSide, ips: readonly string[]): readonly string[] =>
      index.all(FloatingAddress).flatMap(({ id, ip }) => (ips.includes(ip) ? id : []));
    const logOut = manualStep('first', {
      title: `Log the initiators of ${old.name} out of ${gone.join(', ')}`,
      explanation:
        'They do not follow a change of the address, the name or the LUNs by themselves. On each initiator that has no other portal, stop whatever uses the LUNs first. Then log out, and delete the record of the portal.',
      hostIds: candidateServersOf(old),
      manualCommands: [ON_INITIATORS, ...gone.flatMap((ip) => logOutCommands(old, '-p', ip))],
      outcome: 'partial',
      check: gone.map((ip) => `! ss -Htn state established src ${quoteShell(`${ip}:3260`)} | grep .`).join(' && '),
      needs: [old.id, ...idsOf(before, gone)].map(facts.former),
      elementIds: [],
    });
    const logIn = manualStep('last', {
      title: `Log the initiators of ${old.name} in at ${now.join(', ')}`,
      explanation:
        'Discover the target at that address, and log in. A LUN on new storage has another serial number, and can have another LUN number.',
      hostIds: candidateServersOf(service ?? old),
      manualCommands: [
        ON_INITIATORS,
        ...now.flatMap((ip) => [
          shellCommand('iscsiadm', '-m', 'discovery', '-t', 'sendtargets', '-p', ip),
          shellCommand('iscsiadm', '-m', 'node', ...targetOption(service ?? old), '-p', ip, '--login'),
        ]),
        'iscsiadm -m session',
      ],
      needs: idsOf(after, now).map(facts.element),
      elementIds: [],
    });
    return [{ ...logOut, ...BEFORE_STOP }, ...(now.length > 0 ? [logIn] : [])];
  });
}

/** The initiators that a target no longer admits. LIO lists the sessions of named initiators apart from the others. */
function barredSteps(old: Service, { allowedInitiators: now = [] }: Service): readonly ChangeStep[] {
  const { id, name, allowedInitiators = [] } = old;
  const barred = allowedInitiators.filter((one) => !now.includes(one));
  if (now.length === 0 || (allowedInitiators.length > 0 && barred.length === 0)) return [];
  const group = `/sys/kernel/config/target/iscsi/${old.iqn ? quoteShell(old.iqn) : '*'}/tpgt_1`;
  const others = shellCommand('grep', '-vxF', ...now.flatMap((one) => ['-e', one]));
  const step = manualStep('first', {
    title: `Log the initiators that lose access out of ${name}`,
    explanation: `${name} no longer admits ${barred.length > 0 ? barred.join(', ') : `other initiators than ${now.join(', ')}`}, so their I/O would fail. On each of them, stop whatever uses the LUNs. Then log out, and delete the record of the target.`,
    hostIds: candidateServersOf(old),
    manualCommands: [ON_INITIATORS, ...logOutCommands(old)],
    outcome: 'partial',
    check:
      barred.length > 0
        ? `! grep -s '^InitiatorName' ${barred.map((one) => `${group}/acls/${quoteShell(one)}/info`).join(' ')}`
        : `! grep -ahs . ${group}/dynamic_sessions | tr -d '\\0' | ${others}`,
    needs: [facts.former(id)],
    elementIds: [],
  });
  return [{ ...step, ...BEFORE_STOP }];
}

function unitsOf(service: Service): readonly string[] {
  return lunsOf(service).map((lun, row) => `${lun} ${service.rawVolumes?.[row]?.storageId}`);
}

function logOutCommands(service: Service, ...options: readonly string[]): readonly string[] {
  const node = shellCommand('iscsiadm', '-m', 'node', ...targetOption(service), ...options);
  return [`${node} --logout`, `${node} -o delete`];
}

function targetOption({ iqn }: Service): readonly string[] {
  return ['-T', iqn ?? 'TARGET_IQN'];
}

/** The new logical volumes in the volume groups that exist. */
export function logicalVolumeSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  return after.index.elements.flatMap((storage) => {
    const group = volumeGroupOn(storage);
    if (group === '' || volumeGroupOn(before.index.get(storage.id)) !== group) return [];
    const known = logicalVolumesOn(storage.id, before.index).map(({ name }) => name);
    const added = logicalVolumesOn(storage.id, after.index).filter(
      ({ name, ownerId }) => !known.includes(name) && ownerId !== storage.id,
    );
    return added.map(({ name, size, ownerId }) => {
      const service = after.index.find(Service, ownerId);
      return manualStep('first', {
        title: `Create the logical volume ${group}/${name} by hand`,
        explanation: `The plan does not change a volume group that is in use. On a host that has ${group} active, run lvcreate --name ${name} with ${size === undefined ? 'the size that it needs' : `a size of ${printSize(size)}`}${service ? `, and put the data of ${service.name} on it` : ''}.`,
        hostIds: service ? candidateServersOf(service).slice(0, 1) : [],
        ...(service && {
          outcome: 'partial',
          checkedIds: candidateServersOf(service),
          check: `! vgs ${quoteShell(group)} &>/dev/null || lvs ${quoteShell(`${group}/${name}`)} >/dev/null`,
        }),
        provides: [facts.element(ownerId), facts.prepared(ownerId)],
        elementIds: [],
      });
    });
  });
}
