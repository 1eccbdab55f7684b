import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import { formatName } from '../../src/core/rules/formatNames.ts';
import type { Analysis } from '../../src/engine/createEngine.ts';
import { engine } from '../../src/engine/engine.ts';
import { currentHost, dataMountOf, Mount, Server, Service } from '../../src/kinds/common/index.ts';
import { Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { everyNth, sample } from '../support/full.ts';
import { variants } from '../variants/index.ts';
import { formatMountSource } from '../../src/kinds/common/model/storage/formatStorageName.ts';

const statuses = (analysis: Analysis): readonly string[] => engine.describeState(analysis)[0]?.sentences ?? [];

const failures = ({ elements }: Design): ScenarioEvent[] =>
  Object.values(elements)
    .filter(({ type }) => engine.catalog.get(type)?.canFail)
    .map(({ id }) => ({ type: 'fail', elementId: id }));

/** Sentences that name a server to take over which has nothing, or cannot use it, when the host has failed as well. */
function brokenPromises(analysis: Analysis): readonly string[] {
  return statuses(analysis).filter((sentence) => {
    const [, what, next, host] = /^(.+ is mounted at \S+) on .*; (.+) takes over if (.+) fails\.$/.exec(sentence) ?? [];
    if (what === undefined) return false;
    const elementId = analysis.index.all(Server).find(({ name }) => name === host)?.id ?? '';
    const later = engine.analyze(analysis.design, [...analysis.events, { type: 'fail', elementId }]);
    return !statuses(later).some((one) => one.startsWith(`${what} on ${next}`) && !one.includes('cannot access it'));
  });
}

/** Sentences by which a server has storage that is denied to it. */
function falseClaims(analysis: Analysis): readonly string[] {
  const { index, offers, view } = analysis;
  const sentences = statuses(analysis);
  const isDenied = (id: string | undefined, serverId: string): boolean =>
    offers.offerOf(id, serverId).access === 'none';
  const mounts = index.all(Mount).flatMap((mount) => {
    const { serverId, runs } = currentHost(mount, view);
    const source = index.get(mount.sourceId);
    if (!runs || !source || !isDenied(source.id, serverId)) return [];
    const place = `${formatMountSource(source, index)} is mounted at ${mount.path} on `;
    const refusal = new RegExp(`; [^;]*${formatName(index, serverId)}[^;]* cannot access it`);
    return sentences.filter((one) => one.startsWith(place) && !refusal.test(one));
  });
  const services = index.all(Service).flatMap((service) => {
    const { serverId } = currentHost(service, view);
    const mount = dataMountOf(service, serverId, index);
    if (!mount || !isDenied(mount.sourceId, serverId)) return [];
    const place = ` running on ${formatName(index, serverId)}`;
    return sentences.filter((one) => one.includes(service.name) && one.includes(place));
  });
  const claims = index.all(Server).flatMap(({ id, name }) => [
    ...index
      .all(Volume)
      .filter((volume) => isDenied(volume.id, id))
      .map(({ resourceId }) => `${name} is primary for ${index.find(Resource, resourceId)?.resourceName}`),
    // A LUN is reached also from servers on which its volume group is not active.
    ...index.elements
      .filter((storage) => isDenied(storage.id, id) && !offers.offerOf(storage.id, id).why?.includes('is not active'))
      .flatMap((storage) => DOES.map((does) => `${name} ${does} ${storage.name}`)),
  ]);
  const isClaimed = (one: string): boolean =>
    claims.some((claim) => one.startsWith(claim) && /^(\.|;| without| over)/.test(one.slice(claim.length)));
  return [...mounts, ...services, ...sentences.filter(isClaimed)];
}

const DOES = ['reaches', 'accesses', 'has full access to', 'can access'];

test.each(variants.map((variant) => [variant.title, variant] as const))(
  '%s: the description is correct after any one failure, and after that of the host',
  (_title, variant) => {
    const design = variant.design();
    const wrong = sample(failures(design), everyNth(24, variants.indexOf(variant))).flatMap((event) => {
      const analysis = engine.analyze(design, [event]);
      return [...brokenPromises(analysis), ...falseClaims(analysis)].map((sentence) => [event, sentence]);
    });
    expect(wrong).toEqual([]);
  },
);
