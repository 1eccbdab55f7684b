import { describe, expect, test } from 'vitest';
import { printPart } from '#clipboard/partText.ts';
import { setAppearance } from '#core/edits/setAppearance.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import type { Design } from '#core/model/design.ts';
import { referencesOf } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';
import { designOf } from '../support/designOf.ts';
import { everyNth, sample } from '../support/full.ts';

const IDS = [...engine.templates, ...productionExamples].map(({ id }) => id);

/** Each cluster and pool of each template, with its servers. */
const GROUPS = IDS.flatMap((id) => {
  const design = designOf(id);
  return [...containerMembers(engine.analyze(design).index)]
    .map(([groupId, serverIds]) => ({ id, design, group: design.elements[groupId]!, serverIds }))
    .filter(({ group, serverIds }) => group.type !== 'tier' && serverIds.length > 1);
});

function paste(from: Design, ids: readonly ElementId[], into: Design) {
  const part = engine.readPart(printPart(engine.copy(from, ids)));
  if (!part.ok) throw new Error(JSON.stringify(part.error));
  const verdict = engine.pasteVerdict(into, part.value, 'beside');
  if (!verdict.ok) throw new Error(verdict.why);
  const after = verdict.edit(into, sequentialIds(into.elements));
  const added = Object.values(after.elements).filter(({ id }) => !into.elements[id]);
  return { after, added, note: verdict.note ?? '' };
}

/** The errors that neither design had. */
function newErrors({ after, note }: ReturnType<typeof paste>, ...before: Design[]): string[] {
  const errorsIn = (design: Design) => engine.analyze(design).findings.filter(({ severity }) => severity === 'error');
  const known = new Set(before.flatMap(errorsIn).map(({ ruleId }) => ruleId));
  // These need other servers, which stay in their design.
  if (note.includes('(GlusterFS volume)')) known.add('common/mount-without-source');
  if (note.includes('(quorum device)')) known.add('cluster/sbd-without-disk');
  return errorsIn(after)
    .filter(({ ruleId }) => !known.has(ruleId))
    .map(({ ruleId, message }) => `${ruleId}: ${message}`);
}

const OWN_TYPES = ['cluster', 'gluster-pool', 'member', 'gluster-peer', 'fence-device', 'floating-address'];
const ON_SERVERS = ['disk', 'mount', 'service', 'drbd-replica', 'brick'];
const typesOf = (elements: readonly ElementBase[]): string[] =>
  elements.flatMap(({ type }) => ([...OWN_TYPES, ...ON_SERVERS].includes(type) ? [type] : [])).sort();

describe.each(GROUPS)('a copy of the servers of $group.name in $id', ({ design, group, serverIds }) => {
  const { index } = engine.analyze(design);
  const wanted = typesOf([
    group,
    ...index.children(group.id),
    ...index.elements.filter((one) => ON_SERVERS.includes(one.type) && serverIds.includes(one['serverId'])),
  ]);

  test('is whole and independent, and in the same places', () => {
    const pasted = paste(design, serverIds, design);
    const { added } = pasted;
    expect.soft(typesOf(added)).toEqual(wanted);
    expect.soft(newErrors(pasted, design)).toEqual([]);
    const ours = new Set([group.id, ...serverIds]);
    const ties = added.filter((one) => referencesOf(one, engine.catalog).some(({ targetId }) => ours.has(targetId)));
    expect.soft(ties).toEqual([]);
    const servers = added.filter(({ type }) => type === 'server');
    expect.soft(servers.map((one) => one['siteId'])).toEqual(serverIds.map((id) => design.elements[id]!['siteId']));
    const names = new Set(index.elements.map(({ type, name }) => `${type} ${name}`));
    const named = added.filter(({ type }) => /^(server|cluster|gluster-pool|drbd-resource|lun)$/.test(type));
    expect.soft(named.filter(({ type, name }) => names.has(`${type} ${name}`))).toEqual([]);
  });

  test('arrives in an empty design', () => {
    const pasted = paste(design, serverIds, engine.newDesign('Other'));
    const { after, added, note } = pasted;
    expect.soft(typesOf(added), note).toEqual(wanted);
    expect.soft(newErrors(pasted, design)).toEqual([]);
    expect(engine.load(printDesign(after)).ok).toBe(true);
  });
});

const CROSSED = GROUPS.flatMap((group) => IDS.flatMap((intoId) => (intoId === group.id ? [] : { ...group, intoId })));

test.each(sample(CROSSED, everyNth(23)))(
  '$group.name of $id is pasted into $intoId',
  ({ design, serverIds, intoId }) => {
    const into = designOf(intoId);
    const pasted = paste(design, serverIds, into);
    expect.soft(newErrors(pasted, design, into)).toEqual([]);
    expect(engine.load(printDesign(pasted.after)).ok).toBe(true);
  },
);

test('the message says what came along, and what was left behind', () => {
  const { design, serverIds } = GROUPS.find(({ id }) => id === 'drbd-single-primary')!;
  const { after, note } = paste(design, serverIds, design);
  expect(note).toBe('');
  const request = { label: 'Paste 2 elements', subject: { copiedTypes: ['server'] } };
  expect(engine.describeEdit(design, after, request).text).toBe(
    'Also added: the cluster kolab2, 2 fence devices, the virtual IP address 192.0.2.11 and the DRBD resource kolab2.',
  );
  const apart = GROUPS.find(({ id }) => id === 'drbd-two-sites')!;
  expect(paste(apart.design, apart.serverIds, engine.newDesign('Other')).note).toBe(
    'Left behind: Third vote (quorum device); North and South (site or rack); witness (server).',
  );
});

test('a renamed copy gets a label of its own', () => {
  const { design, serverIds } = GROUPS.find(({ id }) => id === 'drbd-single-primary')!;
  const labeled = setAppearance(design, serverIds.slice(0, 1), { label: 'Mail' });
  const labels = (one: Design) => Object.values(one.view.appearance ?? {}).map(({ label }) => label);
  expect(labels(paste(labeled, serverIds, labeled).after)).toEqual(['Mail', 'Mail 2']);
  expect(labels(paste(labeled, serverIds, engine.newDesign('Other')).after)).toEqual(['Mail']);
});

test('an export admits no server of another system for having the name of a client', () => {
  const { design, serverIds } = GROUPS.find(({ id }) => id === 'ha-nfs')!;
  const { added } = paste(design, serverIds, designOf('kolab-tiers'));
  expect(added.filter(({ type }) => type === 'export')).toMatchObject([{ clientIds: [] }]);
});
