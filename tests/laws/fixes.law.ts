import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { memoize } from '../../src/core/lazy.ts';
import { withGoal, type Design } from '../../src/core/model/design.ts';
import { MAX_GOAL_VALUE } from '../../src/core/model/goal.ts';
import { isOutage } from '../../src/core/resilience/serviceStatus.ts';
import { diffFindings } from '../../src/core/rules/diffFindings.ts';
import { applyFix, completeFix, isFixable } from '../../src/core/rules/fixDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';
import { isA } from '../../src/core/model/element.ts';
import { Mount } from '../../src/kinds/common/index.ts';

/**
 * The rules whose fix has a price in some designs. It is then withheld from `check --fix` and "Fix all", and its preview shows the price. The fix
 * of any other rule must add nothing.
 */
const HAS_A_PRICE = new Set([
  // Quorum and fencing stop a node rather than risk the data. Whether that makes a site or a network fatal depends on where the votes are.
  'cluster/fence-device-shares-power',
  'cluster/fencing-off',
  'cluster/two-members-with-tie-breaker',
  'cluster/two-members-without-quorum-device',
  'drbd/dual-primary-needs-stonith',
  'drbd/quorum-number-too-low',
  'drbd/quorum-out-of-reach',
  'drbd/tie-breaker-without-quorum',
  'drbd/too-many-replicas-for-8-4',
  'gluster/client-quorum-off',
  'gluster/server-quorum-off',
  'gluster/set-on-one-server',
  // Data that moves to other storage depends on that storage, and a standby server that is removed no longer counts as redundancy.
  'common/clone-shares-data',
  'common/service-standby-without-data',
  'common/service-unit-without-directories',
  'common/service-without-mount',
  'drbd/mount-without-replica',
  // A service or mount that starts on another server depends on the link and the other mounts of that server.
  'cluster/shared-writer-outside-cluster',
  'common/cluster-filesystem-moves',
  'drbd/mount-on-secondary',
  'drbd/no-primary',
  // The address of a service that runs on all its servers depends on the link of one of them, until a link monitor is set.
  'cluster/service-without-floating-address',
  // The new filesystem or protocol has requirements of its own, which the target OS, the distance or the NFS server may not meet.
  'drbd/dual-primary-with-local-filesystem',
  'drbd/protocol-a-loses-writes',
  'drbd/protocol-a-with-stonith',
  'nas/nfs-3-locks',
  // The layout, path or client can be checked only once the error is gone, which reveals a fault that it already had.
  'gluster/brick-position-duplicate',
  'gluster/brick-server-not-peer',
  'nas/export-client-missing',
  'san/lun-not-mapped',
  'san/no-multipath',
  'san/port-malformed',
]);

const SEARCH_SAMPLE = 50;

/** One guard: a safe fix or an improvement adds no error, warning or single point of failure, and any other shows what it adds. */
export const law: Law = (design) => {
  const findings = runChecks(design).filter(({ waived }) => waived === undefined);
  const fixer = { runChecks, newId: sequentialIds(design.elements) };
  const fixable = findings.filter(isFixable);
  const violations: string[] = [];
  const expectShown = (label: string, after: Design): void => {
    const [added, shown] = [outagesAdded(design, after), engine.addedOutages(design, after)];
    if (added.length > 0 !== shown.length > 0)
      violations.push(`“${label}” adds [${added.join('; ')}], but its preview shows [${shown.join(' ')}].`);
  };
  const expectSafe = (label: string, wants?: (finding: unknown) => boolean): void => {
    const added = allAdded(design, engine.applySafeFixes(design, { ...fixer, ...(wants && { wants }) }).design);
    if (added.length > 0) violations.push(`“${label}” is applied as safe, but adds ${added.join('; ')}.`);
  };

  // The findings of one rule have like fixes, so one stands for all.
  const samples = [...new Map(fixable.map((finding) => [finding.ruleId, finding])).values()];
  for (const finding of samples) {
    const { ruleId, fix } = finding;
    const after = completeFix(design, finding, fixer).design;
    const added = allAdded(design, after);
    expectShown(fix.label, after);
    if (added.length === 0) continue;
    if (!HAS_A_PRICE.has(ruleId)) violations.push(`The fix of ${ruleId}, “${fix.label}”, adds ${added.join('; ')}.`);
    expectSafe(fix.label, (one) => one === finding);
  }
  if (fixable.length > 1) expectSafe('Fix all');
  const [other] = findings.flatMap(({ alternatives = [], suggestions = [] }) => [...alternatives, ...suggestions]);
  if (other) expectShown(other.label, applyFix(design, other, fixer));
  // A search is slow, so most designs get a goal that needs no more than the fixes of their errors.
  const isSearched = variantFor(
    design,
    Array.from({ length: SEARCH_SAMPLE }, (_, at) => at === 0),
  );
  if (isSearched || samples.some(({ severity, ruleId }) => severity === 'error' && HAS_A_PRICE.has(ruleId))) {
    const result = improveDesign(design, { maxDowntimeMinutes: isSearched ? 30 : MAX_GOAL_VALUE });
    const added = result.ok ? allAdded(design, withGoal(result.value.design, design.goal)) : [];
    if (added.length > 0) violations.push(`improve adds ${added.join('; ')}.`);
  }
  return violations;
};

const runChecks = (design: Design) => engine.analyze(design).findings;
const servicesOf = memoize((design: Design) => analyzeResilience(engine.analyze(design), 1).services);

function allAdded(before: Design, after: Design): readonly string[] {
  const problems = diffFindings(runChecks(before), runChecks(after)).come.filter(({ severity }) => severity !== 'info');
  return [...problems.map(({ ruleId }) => ruleId), ...outagesAdded(before, after)];
}

/** What did not exist or did not work before has nothing to lose. */
function outagesAdded(before: Design, after: Design): readonly string[] {
  return servicesOf(after).flatMap(({ id, name, status, singlePointsOfFailure }) => {
    const old = servicesOf(before).find((one) => one.id === id);
    if (!old || isOutage(old.status) || isNowMountedEverywhere(id, before, after)) return [];
    if (isOutage(status)) return `an outage of ${name}`;
    const known = old.singlePointsOfFailure.flatMap((point) => [point, `isolate:${point}`]);
    const points = singlePointsOfFailure.filter((point) => !known.includes(point) && !point.startsWith('implied'));
    return points.length > 0 ? `${points.join(', ')} as a single point of failure of ${name}` : [];
  });
}

/** A failover mount that became one mount per server. Each of those ends with its server, while the others go on serving the data. */
function isNowMountedEverywhere(id: string, before: Design, after: Design): boolean {
  const [old, now] = [before, after].map((design) => engine.analyze(design).index.find(Mount, id));
  const isTwinOn = (serverId: string) =>
    Object.values(after.elements).some(
      (one) => isA(Mount, one) && one.serverId === serverId && one.sourceId === now?.sourceId,
    );
  return (
    old !== undefined && old.standbyIds.length > 0 && now?.standbyIds.length === 0 && old.standbyIds.every(isTwinOn)
  );
}
