// One state feeds every display. After each step of a scenario, the picture in both styles, the outline, the status, the events, the
// offered actions and the RPO agree.
//
// Exceptions:
// - What an assumed standby has taken over is off, and every display says "taken over". Its status is that of its clients, and stays
//   "degraded" if the standby's servers fail later: they are in another group, whose services have their own status.
// - The repair of an element is offered while something else keeps it down, so that repairs can come in any order. An event says so.
// - A change between "available" and "degraded" has its own event only if the step has no other.
import { crc32 } from 'node:zlib';
import { stateLabels, stateOf } from '../../src/app/state/elementState.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { FIXED_VIEW, type Design } from '../../src/core/model/design.ts';
import { describeScenario } from '../../src/core/model/describeScenario.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import type { ScenarioEvent, SimulationStep } from '../../src/core/model/simulationState.ts';
import { assumptionsOf } from '../../src/core/resilience/assumptions.ts';
import { isOutage, type ServiceStatus } from '../../src/core/resilience/serviceStatus.ts';
import { assignRoles } from '../../src/diagram/picture/assignRoles.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { sentenceOf } from '../../src/engine/describeTopology.ts';
import { engine } from '../../src/engine/engine.ts';
import { failureAction, partitionAction, standbyAction } from '../../src/engine/offeredActions.ts';
import { recoverFrom } from '../../src/engine/resilience/recoverFrom.ts';
import { statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { standbyStates } from '../../src/engine/standbyStates.ts';
import {
  activeHosts,
  areDisjoint,
  FloatingAddress,
  hostOfAddress,
  isServedByStandby,
  Mount,
  Server,
  Service,
  Site,
  Subnet,
} from '../../src/kinds/common/index.ts';
import { workloadAt } from '../../src/kinds/drbd/model/remoteCopies.ts';
import type { Law } from './laws.ts';

/** Thousands of examples get a short scenario each. `oneState.test.ts` runs long ones. */
export const law: Law = (design) => violationsInScenario(design, 4);

/** Each violation starts with its kind. The same design and seed give the same scenario. */
export function violationsInScenario(start: Design, length: number, seed = 0): string[] {
  let count = crc32(JSON.stringify(start.elements), seed);
  const pick = <T>(items: readonly T[]): T | undefined => items[(count = crc32(String(count))) % items.length];
  const [found, edits] = [new Map<string, string>(), [] as string[]];
  let now: Analysis = engine.simulate(start);
  for (let step = 0; step < length; step += 1) {
    const before = now;
    // An edit is of interest only once something has happened.
    const edit = step > 1 && pick([0, 1, 2, 3, 4, 5]) === 0 ? pick(editsOf(now)) : undefined;
    const events = edit ? [] : nextEvents(now, pick);
    if (edit) edits.push(edit.label);
    else if (events.length === 0) continue;
    now = engine.simulate(edit?.apply() ?? now.design, [...now.events, ...events]);
    const context = [describeScenario(now.events, now.index), ...edits].join('; ');
    for (const violation of [
      ...displays(now),
      ...standbys(now),
      ...recoveries(now),
      ...(edit ? [] : [...log(before, now), ...outcome(now, events)]),
    ])
      found.getOrInsert(violation, `${violation} (${context})`);
  }
  return [...found.values()];
}

type Pick = <T>(items: readonly T[]) => T | undefined;

/** One of the actions that the app offers. Takeovers and repairs would be rare if all were equally likely. */
function nextEvents(now: Analysis, pick: Pick): readonly ScenarioEvent[] {
  const { index, simulation } = now;
  const places = [...index.all(Site), ...index.all(Server)];
  const toggle = (id?: string) => (id === undefined ? [] : [failureAction(now, id)]);
  const failable = (id: string) => engine.catalog.get(index.get(id)?.type ?? '')?.canFail;
  const cut = () => {
    const elementId = pick(places)?.id;
    const fromId = elementId && pick([undefined, pick(places.filter(({ id }) => areDisjoint(id, elementId, index)))]);
    return elementId ? [partitionAction(now, { elementId, ...(fromId && { fromId: fromId.id }) })] : [];
  };
  const pairs = standbyStates(engine.kinds, now);
  const operate = () => standbyAction(engine.kinds, now, pick(pairs)!) ?? [];
  const repair = () => toggle(pick([...simulation.broken, ...simulation.fenced].filter(failable)));
  const reconnect = () => simulation.isolations.slice(0, 1).map((one) => partitionAction(now, one));
  const failPlace = () => toggle(pick(places)?.id);
  const failAny = () => toggle(pick(index.elements.filter(({ id }) => failable(id)))?.id);
  const moves = [failPlace, failAny, cut, repair, repair, reconnect, ...(pairs.length > 0 ? [operate, operate] : [])];
  const events = pick(moves)!();
  return events.length > 0 ? events : pick([failPlace, failAny, cut])!();
}

function editsOf({ design, index }: Analysis): { label: string; apply(): Design }[] {
  const set = (element: ElementBase, fields: object) => ({
    label: `${element.name} gets ${JSON.stringify(fields)}`,
    apply: () => putElements(design, [{ ...element, ...fields }]),
  });
  const sites = index.all(Site).filter(({ scale }) => scale === 'site');
  const move = (server: Server, site: Site) => ({
    label: `${server.name} moves to ${site.name}`,
    apply: () => {
      const verdict = engine.dropVerdict(design, { move: server.id }, site.id);
      return verdict.ok ? verdict.edit(design, sequentialIds(design.elements)) : design;
    },
  });
  return [
    ...index.all(Server).flatMap((server) =>
      sites
        .filter(({ id }) => id !== server.siteId)
        .slice(0, 1)
        .map((site) => move(server, site)),
    ),
    ...index.all(Subnet).map((subnet) => set(subnet, { speed: 1 })),
    ...index.all({ type: 'cluster' }).map((cluster) => set(cluster, { fencing: 'off' })),
    ...index.all({ type: 'drbd-resource' }).map((resource) => set(resource, { fencing: 'dont-care' })),
  ];
}

function statusesIn({ groups }: Analysis): Map<string, ServiceStatus> {
  return new Map(
    groups.flatMap((group) => reportSubjectsOf(group.paths).map((one) => [one.element.id, statusOf(one, group)])),
  );
}

const BAD_WORDS =
  /^(stopped|failed|fenced|no access|corrupted|not accessible|unavailable|data lost|split brain|taken over)$/;
const EVERY_LAYER = { ...FIXED_VIEW, hiddenLayers: [] };

/** Whether something works, and where, is the same in each display. */
function displays(now: Analysis): string[] {
  const { index } = now;
  const diagram = engine.draw(now, [], EVERY_LAYER);
  const rows = diagram.cards.cards.flatMap(({ elementId: cardId, rows }) => rows.map((row) => ({ ...row, cardId })));
  const { boxes } = assignRoles(diagram);
  const statuses = statusesIn(now);
  const sentences = engine.kinds.flatMap((kind) => kind.describeState(now.view));
  const movable = [...index.all(Service), ...index.all(Mount), ...index.all(FloatingAddress)];
  const placed = movable.flatMap((element) => {
    const { id, name } = element;
    const group = now.groupOf(id);
    const hostIds =
      element.type === 'floating-address' ? [hostOfAddress(element, group) ?? []].flat() : activeHosts(element, group);
    const words = stateLabels(stateOf(now, element));
    const ownRows = rows.filter((row) => row.elementId === id && !row.isStandby);
    const ownBoxes = boxes.filter((box) => (box.of ?? box.elementId) === id && !box.isStandby);
    const goodRows = ownRows.filter(({ state }) => state.tone !== 'bad');
    const goodBoxes = ownBoxes.filter(({ role }) => role !== 'failed' && role !== 'unavailable');
    const status = statuses.get(id);
    const works =
      status && !isServedByStandby(element, group) ? !isOutage(status) : hostIds.length > 0 && goodRows.length > 0;
    const says = (display: string, isGood: boolean) =>
      isGood === works
        ? []
        : `${display}: ${name} looks ${isGood ? 'healthy' : 'down'}, but is ${status ?? (works ? 'up' : 'down')}.`;
    const isAt = (display: string, ids: readonly (string | undefined)[]) =>
      ids.every((one) => hostIds.includes(one!)) ? [] : `${display}: ${name} is shown where it does not run.`;
    const said = words.find((word) => word.startsWith('running on '));
    const isAway = hostIds.length > 0 && 'serverId' in element && !hostIds.includes(element.serverId);
    const isStopped = sentences.some((one) => one.includes(name) && / (is|are) stopped\.$/.test(one));
    const isUnique = index.elements.every((one) => one === element || !one.name.includes(name));
    return [
      ownRows.length > 0 ? says('Workbench', goodRows.length > 0) : [],
      ownBoxes.length > 0 ? says('Graphviz', goodBoxes.length > 0) : [],
      says('outline', !words.some((word) => BAD_WORDS.test(word))),
      isAt(
        'Workbench',
        goodRows.map(({ cardId }) => cardId),
      ),
      isAt(
        'Graphviz',
        goodBoxes.map(({ parentId }) => parentId),
      ),
      works && isAway && !said?.includes(index.get(hostIds[0])!.name) ? `outline: ${name} lacks its server.` : [],
      element.type === 'service' &&
      isUnique &&
      isStopped !== (words.includes('stopped') || (words.includes('taken over') && hostIds.length === 0))
        ? `description: only it or the outline calls ${name} stopped.`
        : [],
    ].flat();
  });
  const machines = index.all(Server).flatMap((server) => {
    const { failed, fenced, revoked } = now.simulation;
    const word =
      fenced.has(server.id) || revoked.has(server.id) ? 'fenced' : failed.has(server.id) ? 'failed' : undefined;
    const shown = [
      [diagram.cards.cards.find(({ elementId }) => elementId === server.id)?.state],
      assignedRemarks(diagram, server.id),
      stateLabels(stateOf(now, server)),
    ].map((words) => words.find((one) => one === 'fenced' || one === 'failed'));
    return shown.every((one) => one === word)
      ? []
      : `server: ${server.name} is ${word}, but shown as ${shown.join('/')}.`;
  });
  return [...placed, ...machines];
}

const assignedRemarks = (diagram, id: string): readonly string[] =>
  assignRoles(diagram).groups.find(({ elementId }) => elementId === id)?.remarks ?? [];

/** What a takeover script starts for the copies on one server. */
function workloadOf(serverId: string, now: Analysis, copyId: string): (Service | Mount)[] {
  const group = now.groupOf(copyId);
  return workloadAt(group.index.by({ type: 'drbd-remote-copy' }, 'serverId', serverId), group).started.map(
    ({ elementIds }) => group.index.get(elementIds[0]),
  );
}

/** The sentence about a standby is true, and only states a lag that the RPO has too. */
function standbys(now: Analysis): string[] {
  return standbyStates(engine.kinds, now).flatMap(({ element, standby, phase, sentence, isConfigured }) => {
    const workload = isConfigured ? workloadOf(standby.id, now, element.id) : [];
    const idle = workload.filter((one) => !activeHosts(one, now.groupOf(one.id)).includes(standby.id));
    const own = now.simulation.steps.filter(({ elementIds }) => elementIds.includes(element.id)).map(sentenceOf);
    const claimsLag = [sentence, ...own].some((text) => /lag \d|within its lag/.test(text));
    return [
      phase === 'taken over' && idle.length > 0
        ? `standby: ${standby.name} has taken over without ${idle[0]!.name}.`
        : [],
      phase === 'taken over' && stateLabels(stateOf(now, element)).includes('failed')
        ? `outline: ${element.name} serves, but is failed.`
        : [],
      claimsLag && hasUnknownLoss(now, element.id)
        ? `RPO: the loss of ${standby.name} is limited to its lag, but the RPO is unknown.`
        : [],
    ].flat();
  });
}

function hasUnknownLoss(now: Analysis, standbyId: string): boolean {
  const healthy = now.replay([]);
  const { lagSeconds } = now.index.get(standbyId);
  const subjects = healthy.groups
    .flatMap(({ paths }) => reportSubjectsOf(paths))
    .filter(({ storageIds }) => storageIds.length > 0);
  return (
    lagSeconds !== undefined &&
    now.index
      .all(Site)
      .some(({ id }) =>
        subjects
          .map(recoverFrom(healthy, id, assumptionsOf(now.design)))
          .some(
            ({ standbyIds, rpo }) =>
              standbyIds.includes(standbyId) && !rpo.ok && now.defects.some(({ message }) => message === rpo.error),
          ),
      )
  );
}

/** Whatever is broken or fenced can be recovered. */
function recoveries(now: Analysis): string[] {
  const { broken, fenced, revoked } = now.simulation;
  return [...broken, ...fenced, ...revoked.keys()].flatMap((id) => {
    const element = now.index.get(id);
    const isOffered = !engine.catalog.get(element?.type ?? '')?.canFail || failureAction(now, id).type === 'recover';
    return isOffered ? [] : `action: ${element!.name} cannot be recovered.`;
  });
}

/** An offered action does what it says. */
function outcome(now: Analysis, events: readonly ScenarioEvent[]): string[] {
  const { type, elementId } = events.at(-1)!;
  const pair = standbyStates(engine.kinds, now).find(({ element }) => element.id === elementId);
  const { failed, revoked, steps } = now.simulation;
  const name = now.index.get(elementId)!.name;
  if (type === 'take-over') {
    const workload = pair!.isConfigured ? workloadOf(pair!.standby.id, now, elementId) : [];
    const runs = workload.every((one) => activeHosts(one, now.groupOf(one.id)).includes(pair!.standby.id));
    return pair!.phase === 'taken over' && runs ? [] : [`action: the takeover by ${name} is offered, but fails.`];
  }
  if (type !== 'recover') return [];
  if (pair) {
    const workload = pair.isConfigured ? workloadOf(pair.standby.id, now, elementId) : [];
    const runs = workload.every((one) => activeHosts(one, now.groupOf(one.id)).length > 0);
    return runs && pair.phase !== 'needed' && pair.phase !== 'taken over'
      ? []
      : [`action: going back from ${name} is offered, but fails.`];
  }
  const isExplained = steps.some(
    ({ event, elementIds }) => event === now.events.length - 1 && elementIds.includes(elementId),
  );
  return (failed.has(elementId) || revoked.has(elementId)) && !isExplained
    ? [`action: ${name} stays down without a word.`]
    : [];
}

/** The steps of a takeover and of the way back, in the order in which they have to happen. */
const ORDER = [/operator (stops|makes sure)/, / resyncs? /, / is promoted | promotes /, / is mounted on | starts on /];

/** The events tell every change, end with what is true, and are in order. */
function log(before: Analysis, now: Analysis): string[] {
  const steps = now.simulation.steps.filter(({ event }) => event >= before.events.length);
  const about = (id: string): SimulationStep[] => steps.filter(({ elementIds }) => elementIds.includes(id));
  const old = statusesIn(before);
  const changes = [...statusesIn(now)].flatMap(([id, status]) => {
    const [element, was] = [now.index.get(id)!, old.get(id)!];
    const last = about(id).findLast(({ mood }) => mood !== 'neutral');
    const hostsIn = (one: Analysis) => ('standbyIds' in element ? activeHosts(element, one.groupOf(id)) : []);
    const arrivals = hostsIn(now).filter((host) => host !== element.serverId && !hostsIn(before).includes(host));
    // The failure of a box is the event itself.
    const isTold = about(id).length > 0 || now.events.at(-1)!.elementId === id;
    return [
      was !== status && steps.length === 0 && !isTold
        ? `silent: ${element.name} becomes ${status} with no further effects.`
        : [],
      isOutage(was) !== isOutage(status) && steps.length > 0 && !isTold
        ? `untold: no event says that ${element.name} is ${status}.`
        : [],
      isOutage(status) && last?.mood === 'good' ? `success: "${last.text}", but ${element.name} is ${status}.` : [],
      status === 'split-brain' && was !== status && !steps.some((step) => /split brain/i.test(step.text))
        ? `split brain: no event names that of ${element.name}.`
        : [],
      arrivals.some((host) => !about(id).some(({ elementIds }) => elementIds.includes(host)))
        ? `move: no event says where ${element.name} starts.`
        : [],
    ].flat();
  });
  const reopened = steps.flatMap(({ text, elementIds: [id] }) => {
    const address = / reachable at /.test(text) ? now.index.find(FloatingAddress, id) : undefined;
    return address && hostOfAddress(address, now.groupOf(address.id)) === undefined
      ? `address: "${text}", but it is stopped.`
      : [];
  });
  const { elementId } = now.events.at(-1)!;
  const isSwitch = standbyStates(engine.kinds, now).some(
    ({ element, isConfigured }) => isConfigured && element.id === elementId,
  );
  const ranks = steps.map(({ text }) => ORDER.findIndex((pattern) => pattern.test(text))).filter((rank) => rank >= 0);
  const firsts = [...new Set(ranks)];
  const isOrdered = !isSwitch || firsts.every((rank, at) => rank >= (firsts[at - 1] ?? 0));
  return [
    ...changes,
    ...reopened,
    ...(isOrdered ? [] : ['order: something starts before the other side has stopped.']),
  ];
}
