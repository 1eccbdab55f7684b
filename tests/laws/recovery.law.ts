// An RTO or RPO comes from a recovery that works in the simulation.
import { scenarioOf } from '../../src/api/scenarioOf.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { memoizeFor } from '../../src/core/lazy.ts';
import type { Design } from '../../src/core/model/design.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { engine } from '../../src/engine/engine.ts';
import { listStandbys } from '../../src/engine/standbyStates.ts';
import { arrangeUnits } from '../../src/kinds/cluster/model/units.ts';
import {
  activeHosts,
  dataMountOf,
  isFloating,
  Mount,
  Server,
  Service,
  Site,
  withRequired,
} from '../../src/kinds/common/index.ts';
import type { Law } from './laws.ts';
import { reportOf } from './reportOf.ts';

export const law: Law = (design) =>
  [design, ...withSeparateLog(design)].flatMap((one) => [...logs(one), ...serverLoss(one), ...siteLoss(one)]);

/** The design with the log of one service on the failover mount of another. */
function withSeparateLog(design: Design): Design[] {
  const { index } = engine.analyze(design);
  const [service] = index.all(Service).filter((one) => dataMountOf(one, one.serverId, index) && isFloating(one));
  const data = service && dataMountOf(service, service.serverId, index);
  const log = index.all(Mount).find((one) => one !== data && one.serverId === data?.serverId && isFloating(one));
  return log ? [putElements(design, [{ ...service!, logPath: `${log.path}/log` }])] : [];
}

const logMountOf = (service: Service, serverId: string, index) =>
  service.logPath === undefined ? undefined : dataMountOf({ ...service, dataPath: service.logPath }, serverId, index);

/** The cluster starts a service only where its log is mounted. */
function logs(design: Design): string[] {
  const { index, managed } = engine.analyze(design);
  const units = arrangeUnits(
    managed,
    index.all(Server).map(({ id }) => id),
  );
  const unitOf = (id?: string) =>
    units.find(({ resources }) => resources.some(({ elementIds }) => elementIds.includes(id!)));
  return index.all(Service).flatMap((service) => {
    const [own, log] = [unitOf(service.id), unitOf(logMountOf(service, service.serverId, index)?.id)];
    const isTied = !log || own === log || own?.needs.some(({ unitId }) => unitId === log.id);
    return isTied ? [] : `${service.name} is not tied to the mount of its log.`;
  });
}

const stateOf = memoizeFor((design: Design, scenario: string) =>
  engine.simulate(design, scenarioOf(design, JSON.parse(scenario))),
);

/** What keeps a service from working in a scenario, judged by where things run. */
function lacks(design: Design, id: string, scenario): string[] {
  const { index } = engine.analyze(design);
  const service = index.find(Service, id);
  if (!service) return [];
  const state = stateOf(design, JSON.stringify(scenario));
  const hostsOf = (one) => activeHosts(one, state.groupOf(one.id));
  const pairs = scenario.takeOver
    ? listStandbys(engine.kinds, index).filter(
        ({ isConfigured, element }) => !isConfigured && scenario.takeOver.includes(element.id),
      )
    : [];
  const standIn = (one) => pairs.find(({ production }) => production === one)?.standby ?? one;
  // The ends of other standby links do not say which service replaces which.
  if (pairs.some(({ production }) => production.type !== 'service')) return [];
  const own = standIn(service) as Service;
  const direct = [...withRequired(own, index)].filter((one) => one === own || own.callsIds?.includes(one.id));
  const log = logMountOf(own, own.serverId, index);
  const logIds = index
    .all(Mount)
    .filter(({ sourceId }) => log && sourceId === log.sourceId)
    .flatMap(hostsOf);
  return [
    ...direct.filter((one) => one.type === 'service' && hostsOf(standIn(one)).length === 0).map(({ name }) => name),
    ...(log && !hostsOf(own).some((host) => logIds.includes(host)) ? ['its log'] : []),
  ];
}

function serverLoss(design: Design): string[] {
  return reportOf(design).services.flatMap(({ id, name, rtoSeconds, rpoSeconds, reasons, activeServerId }) => [
    ...(rtoSeconds === null ? [] : lacks(design, id, { fail: [activeServerId] })).map(
      (what) => `${name} has an RTO without ${what}.`,
    ),
    ...((rtoSeconds === null && !reasons.rtoSeconds) || (rpoSeconds === null && !reasons.rpoSeconds)
      ? [`${name} lacks a reason.`]
      : []),
  ]);
}

function siteLoss(design: Design): string[] {
  const { index, findings } = engine.analyze(design);
  const sites = index.all(Site).filter(({ scale }) => scale === 'site');
  if (sites.length < 2) return [];
  const report = reportOf(design);
  const has = (...ruleIds: string[]) => findings.some(({ ruleId }) => ruleIds.includes(ruleId));
  const working = mainSubjects(report).filter(
    ({ id, availability }) => availability !== null && index.find(Service, id),
  );
  return sites.flatMap((site) =>
    working.flatMap(({ id, name }) => {
      const row = report.siteLosses.find((one) => one.siteId === site.id && one.serviceId === id);
      const say = (what: string) => `After the loss of ${site.name}, ${name} ${what}.`;
      if (!row) return say('has no row');
      const { outcome, rtoSeconds, rpoSeconds, reasons } = row;
      const isManual = outcome === 'takeover' || outcome === 'rebuild';
      const scenario = { fail: [site.id], ...(isManual && { takeOver: row.standbyIds }) };
      const waitsForHandler =
        stateOf(design, JSON.stringify(scenario)).simulation.steps.some(({ text }) =>
          text.includes('cannot be fenced'),
        ) &&
        outcome === 'continues' &&
        index
          .all({ type: 'drbd-resource' })
          .every(({ fencing, protocol }) => fencing === 'resource-and-stonith' && protocol === 'C') &&
        index.all({ type: 'drbd-resource' }).length === 1 &&
        dataMountOf(index.find(Service, id)!, index.find(Service, id)!.serverId, index) !== undefined &&
        index
          .all({ type: 'drbd-replica' })
          .some(({ serverId, role }) => role !== 'tie-breaker' && index.get(serverId).siteId === site.id);
      return [
        ...(rtoSeconds === null ? [] : lacks(design, id, scenario)).map((what) => say(`has an RTO without ${what}`)),
        ...(outcome === 'rebuild' && rtoSeconds !== null ? [say('has an RTO for what is rebuilt by hand')] : []),
        ...(isManual && rpoSeconds !== null && has('drbd/remote-link-too-slow', 'drbd/remote-copy-unusable')
          ? [say('has an RPO from a copy that cannot keep up')]
          : []),
        ...(waitsForHandler && rtoSeconds !== null && rtoSeconds < 90
          ? [say('does not wait for the fence-peer handler')]
          : []),
        ...((rtoSeconds === null && !reasons.rtoSeconds) || (rpoSeconds === null && !reasons.rpoSeconds)
          ? [say('lacks a reason')]
          : []),
      ];
    }),
  );
}
