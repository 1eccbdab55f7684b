import type { Analysis } from '#engine/analysis.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import type { Section } from '#formats/document.ts';
import { type Mount, Service } from '#kinds/common/index.ts';
import {
  stackOf,
  rawStorageOf,
  dataMountOf,
  activeHosts,
  belongsToEnd,
  isAvailable,
  subjectsOf,
  Site,
} from '#kinds/common/index.ts';
import { describeAssumedStandbys, standbyStates, listStandbys } from '#engine/standbyStates.ts';
import { formatDuration } from '#formats/resilience/figures.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { paragraph, table } from '#formats/document.ts';
import type { ElementBase } from '#core/model/element.ts';
import { isA } from '#core/model/element.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { EditorEngine } from '#engine/createEngine.ts';

/** RTO and RPO of each service for the loss of each site. Empty for a design with one site and no standby. */
export function siteSections(
  engine: EditorEngine,
  { design, index, groups }: Analysis,
  report: ResilienceReport | undefined,
): Section[] {
  const sites = index.all(Site).filter(({ scale }) => scale === 'site');
  const pairs = listStandbys(engine.kinds, index);
  if (sites.length < 2 && pairs.length === 0) return [];
  const subjects = groups
    .flatMap((group) =>
      subjectsOf(group.paths)
        .map(({ element }) => element)
        .filter((one) => isAvailable(one, group)),
    )
    .filter((one) => !pairs.some(({ standby }) => belongsToEnd(one, standby, index)));
  const rows = sites.flatMap((site) => {
    const after = engine.analyze(design, [{ type: 'fail', elementId: site.id }]);
    const standbys = standbyStates(engine.kinds, after).filter(({ phase }) => phase === 'needed');
    const taken = engine.analyze(design, [
      ...after.events,
      ...standbys.map(({ element }) => ({ type: 'take-over' as const, elementId: element.id })),
    ]);
    const outcomeOf = (one: Service | Mount): string[] => {
      const failure = report?.services
        .find(({ id }) => id === one.id)
        ?.failures.find(({ elementId }) => elementId === site.id);
      if (isAvailable(one, after.groupOf(one.id))) {
        if (
          activeHosts(one, after.groupOf(one.id)).join() ===
          activeHosts(one, engine.analyze(design).groupOf(one.id)).join()
        )
          return ['keeps running', formatDuration(failure?.interruptionSeconds ?? 0), formatDuration(0)];
        const rpo = report?.services.find(({ id }) => id === one.id)?.rpoSeconds;
        return ['fails over', formatDuration(failure?.interruptionSeconds ?? null), formatDuration(rpo ?? null)];
      }
      const pair = standbys.find(({ production }) => belongsToEnd(one, production, index)) ?? standbys[0];
      const isServed = isAvailable(one, taken.groupOf(one.id));
      if (!pair || !(isServed || hasDataOn(one, pair.production, after)))
        return ['stops', 'until the site is back', 'the last backup, if its data is there'];
      const { takeoverMinutes, lagSeconds } = pair.element;
      const stated = (seconds: number | undefined): string =>
        seconds === undefined ? 'not specified' : formatDuration(seconds);
      return [
        `an operator switches to ${pair.standby.name}${pair.isConfigured ? '' : ' (assumed)'}${isServed ? '' : ', and rebuilds what has no standby'}`,
        `${stated(takeoverMinutes && 60 * takeoverMinutes)}${isServed ? '' : ', plus the rebuild'}`,
        stated(lagSeconds),
      ];
    };
    return [...groupBy(subjects, (one) => outcomeOf(one).join()).values()].map((alike) => [
      site.name,
      formatNames(alike),
      ...outcomeOf(alike[0]),
    ]);
  });
  const notes =
    pairs.length === 0
      ? []
      : [
          'The times of a standby are those stated in the design. The availability figures count no takeover.',
          ...describeAssumedStandbys(engine.kinds, index),
        ];
  const blocks = [...table(['Lost site', 'Service', 'Outcome', 'RTO', 'RPO'], rows), ...notes.map(paragraph)];
  return blocks.length === 0 ? [] : [{ title: 'Loss of a site', blocks }];
}

/** True if the storage is at any depth under a service or mount, such as a DRBD resource under an NFS export. */
function hasDataOn(user: Service | Mount, storage: ElementBase, { index, groupOf }: Analysis): boolean {
  const mount = isA(Service, user) ? dataMountOf(user, user.serverId, index) : user;
  const ids = [mount?.sourceId ?? [], isA(Service, user) ? rawStorageOf(user) : []].flat();
  return [...stackOf(ids, groupOf(user.id).paths)].some(({ id }) => ancestorsOf(index, id).includes(storage));
}
