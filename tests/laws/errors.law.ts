// An error is never shown as health. What an error means is read from the page of its rule, not from its code.
import { readFileSync } from 'node:fs';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { memoizeText } from '../../src/core/lazy.ts';
import { isToDo } from '../../src/core/model/unknownFields.ts';
import { isOutage } from '../../src/core/resilience/serviceStatus.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { Member } from '../../src/kinds/cluster/index.ts';
import { Address, Mount, worksByItself } from '../../src/kinds/common/index.ts';
import type { Law } from './laws.ts';
import { reportOf } from './reportOf.ts';

const CLAIMS = {
  corruption: /corrupt|overwrite each other|destroys? (the data|a local)|is destroyed/i,
  fencing:
    /fencing (through them )?fails|unable to fence|no failover|wrong node|fencing (\w+ )*reports success|resets the other|powers off the other|cannot be confirmed as down|receive fencing messages/i,
  start:
    /(cannot|does not|do not|fails? to|refuses to|can) start|never started|no services? (run|start)|starts no|runs? (nowhere|on no node)|mount fails|cannot be (created or )?mounted|is not mounted\./i,
};

/** The rules whose page seems to make such a claim, but whose error is only named, and why. */
const EXCEPTIONS: Record<string, string> = {
  'cluster/last-man-standing-without-wait-for-all':
    'Only a combination with auto_tie_breaker keeps Corosync from starting. Otherwise it takes nodes that restart while cut off.',
  'drbd/mount-on-secondary':
    'Pacemaker promotes that replica or mounts on the primary, and the simulation does the same.',
  'drbd/service-on-secondary':
    'Pacemaker promotes that replica or starts on the primary, and the simulation does the same.',
  'drbd/two-primaries-in-single-primary-mode': 'Pacemaker promotes only one of them, and the simulation does the same.',
  'gluster/brick-on-kept-data':
    'The scripts refuse to format the disk. What is at risk is data from before the deployment.',
  'gluster/extra-option-invalid':
    'Only a timeout with a unit keeps the bricks from starting. The volume refuses the other options, and runs without them.',
  'san/thin-pool-without-alert':
    'It happens when the pool is full, which depends on growth that the design does not state.',
};

/** Their pages say that it fails on some of the servers, so the loss of another one must be an outage. */
const isConditional = (ruleId: string) =>
  /across-subnets|journals-fewer|export-outside-mount|initiator-of-other|ip-version|raw-volume-inaccessible|mount-without-replica|brick-ports/.test(
    ruleId,
  );

const claimsOf = memoizeText((ruleId) => {
  const page = readFileSync(`src/kinds/${ruleId.replace('/', '/rules/')}/README.md`, 'utf8');
  const impact = /## Impact(.*?)\n## /s.exec(page)![1]!.replace(/\s+/g, ' ');
  return Object.entries(CLAIMS).flatMap(([claim, pattern]) => (pattern.test(impact) ? claim : []));
});

export const law: Law = (design) => {
  const analysis = engine.analyze(design);
  const errors = analysis.findings.filter((one) => isBlocking(one) && !isToDo(one));
  if (errors.length === 0) return [];
  const report = reportOf(design);
  const simulation = simulateDesign(design, {});
  const isFirst = [report.warnings[0], simulation.report.split('\n')[1]].every((text) =>
    text?.includes(`(${report.defects.toSorted((a, b) => Number(!a.effect) - Number(!b.effect))[0]?.ruleId})`),
  );
  if (!isFirst) return ['The texts do not start with the errors.'];
  return errors.flatMap(({ ruleId, elementId, message }) => {
    const groups = analysis.groups.filter(({ index }) => index.get(elementId));
    const subjects = report.services.filter(({ id }) => groups.some(({ index }) => index.get(id)));
    if (subjects.length === 0) return [];
    const isDown = subjects.some(({ status }) => isOutage(status));
    const servers = groups.flatMap(({ index }) => index.elements.filter(({ type }) => type === 'server'));
    const memberServerId = analysis.index.find(Member, elementId)?.serverId;
    const isRemoteLink = analysis.index.get(elementId)?.type === 'subnet';
    // A mount of storage that services use has no figures of its own.
    const mount = isConditional(ruleId) ? analysis.index.find(Mount, elementId) : undefined;
    const isShown = {
      // What cannot start on a standby server turns the loss of the active one into an outage.
      start: () =>
        isDown ||
        (mount !== undefined && !worksByItself(mount, engine.simulate(design).groupOf(elementId))) ||
        (subjects.some(
          ({ reasons }) =>
            reasons.rtoSeconds?.includes('does not recover') ||
            (isRemoteLink &&
              report.siteLosses.some(({ reasons: lost }) => lost.rpoSeconds?.includes('receives no writes'))),
        ) &&
          isConditional(ruleId)),
      // What only a failure corrupts has no RPO.
      corruption: () =>
        isDown ||
        subjects.some(
          ({ reasons, failures }) =>
            report.defects.some((one) => reasons.rpoSeconds?.includes(one.message)) ||
            failures.some(({ status }) => status === 'split-brain'),
        ),
      fencing: () =>
        isDown ||
        !servers
          .flatMap(({ id }) => engine.simulate(design, [{ type: 'fail', elementId: id }]).simulation.steps)
          .some(
            ({ text, elementIds }) =>
              text.includes(' fences ') && (elementIds.includes(elementId) || elementIds[0] === memberServerId),
          ),
    };
    // If all addresses of a network agree, only its subnet is wrong, and the servers reach each other.
    const isOnlySubnet = ruleId === 'common/ip-version-mismatch' && versionsIn(design, elementId) === 1;
    const claims = ruleId in EXCEPTIONS || isOnlySubnet ? [] : claimsOf(ruleId);
    return [
      ...(report.defects.some((one) => one.message === message) ? [] : [`${ruleId} is not named by the analysis.`]),
      ...(simulation.defects.some((one) => one.message === message)
        ? []
        : [`${ruleId} is not named by the simulation.`]),
      ...(claims.length > 0 && !claims.some((claim) => isShown[claim]())
        ? [`${ruleId} (${claims.join(', ')}) is shown as health: ${message}`]
        : []),
    ];
  });
};

function versionsIn(design, addressId: string): number {
  const { index } = engine.analyze(design);
  const addresses = index.by(Address, 'networkId', index.find(Address, addressId)?.networkId ?? '');
  return new Set(addresses.map(({ ip }) => ip.includes(':'))).size;
}
