// The edits that a plan covers. Each gets a design and a function that picks one item of a list, and returns the edited design.
// If the design has nothing to edit, `pick` ends the attempt.
import { nextOrder, patchElement, putElements, removeElements } from '../../../src/core/edits/edit.ts';
import { sequentialIds } from '../../../src/core/edits/sequentialIds.ts';
import { fixesOf } from '../../../src/core/rules/fixDesign.ts';
import { engine } from '../../../src/engine/engine.ts';
import { elementsOf } from '../../import/findingsOf.ts';

const option = (name, value) => ({ name, value });

/** The elements of these types that the cluster runs. */
function managed(design, ...types) {
  const ids = new Set(engine.analyze(design).managed.map(({ elementIds }) => elementIds[0]));
  return types.flatMap((type) => elementsOf(design, type)).filter(({ id }) => ids.has(id));
}

const all = (type) => (design) => elementsOf(design, type);
const services = (design) => managed(design, 'service');
const powerFences = (design) => elementsOf(design, 'fence-device').filter(({ agent }) => agent !== 'fence_sbd');
const networkMounts = (design) =>
  elementsOf(design, 'mount').filter(({ sourceId }) => design.elements[sourceId]?.type === 'export');

/** An edit that sets fields of one element to one of several choices. */
const setting = (candidates, choices) => (design, pick) => {
  const element = pick(candidates(design));
  return patchElement(design, element.id, pick(choices(element, design)));
};

const removing = (candidates) => (design, pick) =>
  removeElements(engine.analyze(design).index.catalog, design, [pick(candidates(design)).id]);

/** An edit that adds an element, for which an existing one is the model. */
const adding = (candidates, choices) => (design, pick) => {
  const model = pick(candidates(design));
  const order = nextOrder(design);
  const fields = pick(choices(model, design));
  return putElements(design, [{ type: model.type, id: `added-${order}`, name: `added${order}`, order, ...fields }]);
};

const plus = (options = [], ...added) => [
  ...options.filter(({ name }) => !added.some((one) => one.name === name)),
  ...added,
];
const otherIp = (ip) => ip.replace(/[0-9a-f]+$/, '199');
const otherServices = ({ id }, design) => services(design).filter((one) => one.id !== id);

export const EDITS = {
  'cluster property': setting(all('cluster'), ({ extraProperties, priorityDelay }) => [
    { noQuorumPolicy: 'freeze' },
    { noQuorumPolicy: 'suicide' },
    { priorityDelay: priorityDelay ? undefined : 20 },
    { extraProperties: plus(extraProperties, option('cluster-recheck-interval', '5min')) },
    { extraProperties: plus(extraProperties, option('site-note', 'rack "A" & <B>')) },
    { extraProperties: undefined },
  ]),
  'resource default': setting(all('cluster'), () => [0, 1, 50, 1000].map((stickiness) => ({ stickiness }))),
  'meta attribute': setting(
    (design) => managed(design, 'service', 'mount', 'floating-address'),
    ({ metaOptions }) => [
      { metaOptions: plus(metaOptions, option('migration-threshold', '4')) },
      { metaOptions: plus(metaOptions, option('failure-timeout', '10min')) },
      { metaOptions: undefined },
    ],
  ),
  'agent parameter': setting(
    (design) =>
      managed(design, 'service', 'mount', 'floating-address').filter(
        (one) => one.type !== 'service' || one.agent || /guest|iscsi/.test(one.role),
      ),
    ({ type, parameters, options, ip }) =>
      ({
        service: [{ parameters: plus(parameters, option('trace_ra', '1')) }, { parameters: undefined }],
        mount: [{ options: options?.length ? [] : ['noatime', 'nodev'] }],
        'floating-address': [{ ip: ip && otherIp(ip) }],
      })[type],
  ),
  'location constraint': setting(
    (design) => managed(design, 'service', 'mount').filter(({ standbyIds }) => standbyIds?.length > 0),
    ({ type, serverId, standbyIds }) => [
      { serverId: standbyIds[0], standbyIds: [serverId, ...standbyIds.slice(1)] },
      { standbyIds: standbyIds.slice(1) },
      ...(type === 'service' ? [0, 30, 5000].map((preference) => ({ preference })) : []),
    ],
  ),
  'order or colocation': setting(services, (service, design) =>
    ['startAfterIds', 'runsWithIds', 'apartFromIds'].flatMap((field) =>
      service[field]?.length
        ? { [field]: undefined }
        : otherServices(service, design).map(({ id }) => ({ [field]: [id] })),
    ),
  ),
  'Corosync timeout': setting(all('cluster'), () => [{ token: 5000 }, { token: 4000, consensus: 6000 }]),
  'fence device setting': setting(powerFences, ({ ip, delay, parameters }) => [
    { delay: delay ? 0 : 7 },
    { randomDelay: 12 },
    { ip: otherIp(ip) },
    { userName: 'operator' },
    { parameters: plus(parameters, option('pcmk_reboot_timeout', '90s')) },
    { parameters: plus(parameters, option('power_wait', '4')) },
  ]),
  'fencing level': setting(powerFences, () => [1, 2, 3].map((level) => ({ level }))),
  'added fence device': adding(powerFences, ({ clusterId, targetIds, ip }) => [
    { clusterId, targetIds, agent: 'fence_kdump', ip: '', delay: 0 },
    { clusterId, targetIds: targetIds.slice(0, 1), agent: 'fence_ipmilan', ip: otherIp(ip), delay: 0, level: 3 },
  ]),
  'removed fence device': removing(powerFences),
  'link monitor': setting(all('floating-address'), ({ ip, monitor }) => [
    { monitor: 'ping', pingHosts: [otherIp(ip)] },
    { monitor: monitor ? undefined : 'ethmonitor', pingHosts: undefined },
  ]),
  'added service': adding(services, ({ serverId, standbyIds }, design) => [
    { serverId, standbyIds, role: 'haproxy', dataPath: '' },
    ...elementsOf(design, 'mount')
      .filter((mount) => mount.serverId === serverId)
      .flatMap(({ path }) => [
        { serverId, standbyIds, role: 'nginx', dataPath: `${path}/nginx` },
        { serverId, standbyIds, role: 'custom', unit: 'ledger', dataPath: `${path}/ledger` },
      ]),
  ]),
  'removed service': removing(services),
  'added address': adding(all('floating-address'), ({ clusterId, networkId, ip, followsId }) => [
    { clusterId, networkId, ip: otherIp(ip), followsId },
  ]),
  'removed address': removing(all('floating-address')),
  'added mount': adding(networkMounts, ({ serverId, standbyIds, sourceId }) => [
    { serverId, standbyIds, sourceId, path: '/srv/added', options: [] },
  ]),
  'removed mount': removing((design) => [...networkMounts(design), ...managed(design, 'mount')]),
  'added export': adding(all('export'), ({ id: _id, name: _name, order: _order, imported: _imported, ...model }) => [
    { ...model, path: `${model.path}-added`, fsid: model.fsid && 77 },
  ]),
  'export option': setting(all('export'), ({ rootSquash }) => [
    { rootSquash: rootSquash === 'no_root_squash' ? 'root_squash' : 'no_root_squash' },
    { subtreeCheck: 'subtree_check' },
  ]),
  'removed export': removing(all('export')),
  'DRBD option': setting(all('drbd-resource'), ({ extraOptions }) => [
    { protocol: 'B' },
    { afterSb0pri: 'disconnect', afterSb1pri: 'disconnect' },
    { onIoError: 'pass_on' },
    { timeout: 5, pingInt: 8 },
    { verifyAlg: 'none' },
    { verifyAlg: 'crc32c' },
    { verifySchedule: 'weekly' },
    { cMaxRate: 50 * 1024 },
    { mdFlushes: 'no' },
    { extraOptions: plus(extraOptions, { section: 'net', ...option('max-buffers', '9000') }) },
    { extraOptions: undefined },
  ]),
  'DRBD handler': setting(all('drbd-resource'), ({ extraOptions }) => [
    { fencing: 'resource-only' },
    { fencing: 'dont-care' },
    {
      extraOptions: plus(extraOptions, {
        section: 'handlers',
        ...option('out-of-sync', '/usr/lib/drbd/notify-out-of-sync.sh root'),
      }),
    },
  ]),
};

/** Applies one of the fixes that the findings of a design offer. */
export function applyFix(design, pick, isWanted) {
  const fixes = engine.analyze(design).findings.filter(isWanted).flatMap(fixesOf);
  return pick(fixes).edit(design, sequentialIds(design.elements));
}

/** Mistakes in a design for which a rule has a fix. */
export const DESIGN_MISTAKES = [
  setting(all('drbd-resource'), () => [
    { fencing: 'dont-care' },
    { protocol: 'A' },
    { afterSb0pri: 'discard-younger-primary' },
  ]),
  setting(all('cluster'), () => [{ fencing: 'off' }, { noQuorumPolicy: 'ignore' }, { stickiness: 0 }]),
  setting(powerFences, () => [{ delay: 0 }]),
];

/** Mistakes that only files can have, as the text that they lack. */
export const FILE_MISTAKES = [/^.*<rsc_colocation .*\/>\n/m, /^.*<rsc_order .*\/>\n/m, /^ *fence-peer .*\n/m];
