import type { Design } from '../../src/core/model/design.ts';
import type { Finding, Rule } from '../../src/core/rules/rule.ts';
import { runRules, withoutSuperseded } from '../../src/core/rules/runRules.ts';
import { runSteps } from '../../src/core/steps.ts';
import { contextOf } from '../../src/engine/contextOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { withoutUncertain } from '../../src/engine/withoutUncertain.ts';
import { FloatingAddress } from '../../src/kinds/common/index.ts';
import { variantFor } from './designFacts.ts';
import { importOf } from './importOf.ts';
import type { Law } from './laws.ts';
import { typedValues } from './typedValues.ts';

/** The exceptions: rules on what the files do not hold, by reason. */
const NOT_IN_FILES: Readonly<Record<string, readonly string[]>> = {
  'The import lists the values that the files lack.': ['common/value-not-imported'],
  'Sites, switches, ports, bonds, subnets and the purpose of a network are in no file.': [
    'common/address-outside-subnet',
    'drbd/replication-on-client-network',
    'common/single-point-of-failure',
    'common/redundancy-not-specified',
    'common/site-loss-stops-service',
    'cluster/rings-share-fate',
    'cluster/fence-device-in-ring-network',
    'drbd/paths-share-a-fate',
    'drbd/dual-primary-single-path',
  ],
  'Neither is the data directory of a service, its need for root access, or a service outside a cluster.': [
    'common/service-without-mount',
    'common/service-unit-without-directories',
    'cluster/service-without-constraints',
    'common/one-server-on-redundant-storage',
    'nas/root-on-the-share',
    'drbd/port-of-a-service',
  ],
  'The timeouts of SBD with disks are in the disk header.': [
    'cluster/watchdog-shorter-than-path-failover',
    'cluster/fencing-timeout-too-short',
  ],
  'Pacemaker, not a file, decides which replicas are primary.': ['drbd/dual-primary-with-one-primary'],
  'A state directory that is the default of the daemon is written to no file.': ['nas/nfs-state-outside-mount'],
  'An export without clients is written to no file.': ['nas/export-without-client'],
  'The version of NFS-Ganesha is in no file.': ['nas/ganesha-read-plus'],
};

/**
 * A further exception: if an option stops resources or bars them from nodes, or the cluster has one node or a wrong fencing method, the design has one finding
 * on that cause. The import reports what follows from it.
 */
const STOPPING = /^(?:is-managed|maintenance|target-role|stop-all-resources|symmetric-cluster)$/;
const CONSEQUENCES =
  /placement-not-met|fence-race|without-target|without-fence-device|follows-nothing|on-fixed-mount|storage-not-fenced|agent-mismatch/;

const EXCEPTED = new Set(Object.values(NOT_IN_FILES).flat());
const RULES = engine.rules.filter(({ id, severity }) => !EXCEPTED.has(id) && severity !== 'info');
const ERRORS = RULES.filter(({ severity }) => severity === 'error');
const WARNINGS = RULES.filter(({ severity }) => severity === 'warning');

/**
 * A design and the import of its own files break the same rules. Half of the inputs first get a harmful value. A design with an
 * error has no bundle. The rules that point to a line of a file are those that the import must repeat.
 */
export const law: Law = (original) => {
  if (original.imported || findingsOf(ERRORS, original).length > 0) return [];
  const values = typedValues(original);
  const value = variantFor(original, [...values, ...values.map(() => undefined)]);
  const design = value?.apply() ?? original;
  const config = value && findingsOf(ERRORS, design).length > 0 ? undefined : importOf(design);
  if (!config) return [];
  const own = findingsOf(WARNINGS, design);
  const imported = findingsOf(RULES, config);
  const hasCause =
    STOPPING.test(value?.word ?? '') ||
    own.some(({ ruleId }) => /resource-not-managed|too-few-members|fence-agent-mismatch/.test(ruleId));
  // An address that other software moves is in no file.
  const lacksAddress = engine
    .analyze(design)
    .index.all(FloatingAddress)
    .some(({ failoverBy }) => failoverBy);
  // The import takes each backup server of a mount for a peer.
  const namesOtherPeer = Object.values(design.elements).some(({ options }) =>
    /backup-?volfile-server/.test(String(options)),
  );
  const isUnexplained = ({ ruleId }: Finding): boolean =>
    !(hasCause && CONSEQUENCES.test(ruleId)) &&
    !(namesOtherPeer && ruleId === 'gluster/server-quorum-off') &&
    !(lacksAddress && ruleId === 'cluster/service-without-floating-address');
  const added = without(withoutSuperseded(imported, RULES), own).filter(isUnexplained);
  const hasEmptyCluster = own.some(({ message }) => message.includes('has no nodes'));
  // A cluster without nodes is written to no file.
  const lost = without(hasEmptyCluster ? [] : withoutSuperseded(own, RULES), imported).filter(
    ({ ruleId }) => RULES.find(({ id }) => id === ruleId)?.originFields,
  );
  return [
    ...runSteps(withoutUncertain(added, RULES, engine.analyze(config))).map((one) => describe('import', one)),
    ...lost.filter(isUnexplained).map((one) => describe('design', one)),
  ];
};

function findingsOf(rules: readonly Rule[], design: Design): readonly Finding[] {
  const findings = runRules(rules, contextOf(engine.analyze(design)));
  return findings.filter(({ severity }) => severity !== 'info');
}

function without(some: readonly Finding[], others: readonly Finding[]): readonly Finding[] {
  return some.filter(({ ruleId }) => !others.some((other) => other.ruleId === ruleId));
}

function describe(side: string, { ruleId, message }: Finding): string {
  return `Only the ${side} has ${ruleId}: ${message}`;
}
