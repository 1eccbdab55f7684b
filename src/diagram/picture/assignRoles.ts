import { diskNameIn, roleNameIn, wordIn, type BoxRole, type LineRole } from '#core/model/look.ts';
import type { Diagram, DiagramStatus, DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';
import { findInterrupted } from '../model/findInterrupted.ts';
import { lookOf } from '../model/lookOf.ts';
import { titleOf } from '../model/titleOf.ts';
import type { Picture, PictureBox, PictureFrame } from './picture.ts';

type BoxState = readonly [role: BoxRole, word?: string];

/** Gives every part of a diagram the role and the words that show its state. */
export function assignRoles(diagram: Diagram): Omit<Picture, 'peers'> {
  const { groups, boxes, arrows, status, look } = diagram;
  const { isBrief } = lookOf(look);
  const parents = new Map(boxes.map(({ elementId, parentId }) => [elementId, parentId]));
  const uses = arrows.filter(({ meaning }) => meaning === 'use');
  const isLocal = ({ from, to }: DrawnArrow): boolean => parents.get(from) === parents.get(to);
  const floating = new Set(boxes.flatMap(({ of, isStandby }) => (isStandby ? (of ?? []) : [])));
  const used = new Set(uses.map(({ to }) => to));
  const remoteUsers = new Set(uses.filter((use) => !isLocal(use)).map(({ from }) => from));

  const toBox = (box: DrawnBox): PictureBox => {
    const { elementId, of = elementId, parentId = '', shape, states = [] } = box;
    const own = { ...status.get(of), ...status.get(elementId) };
    // The color of access is on the lowest box of a server that has to do with the data.
    const showsAccess = shape === 'disk' ? states.length > 0 || used.has(elementId) : remoteUsers.has(elementId);
    const healthy = (): BoxState => {
      if (isBrief) return [own.fillInDocs ? 'writable' : 'plain'];
      if (shape === 'volume') return ['shared'];
      if (own.partial !== undefined || states.some(({ word }) => word === 'Tiebreaker')) return ['plain'];
      if (shape === 'lun' || shape === 'export') return ['writable'];
      if (!showsAccess && floating.has(of))
        return ['plain', shape === 'mount' ? 'mounted' : shape === 'address' ? 'active' : 'running'];
      return showsAccess ? ['writable', states.some(({ word }) => word === 'brick') ? '' : 'read-write'] : ['plain'];
    };
    const [role, word = ''] = troubleOf(box, own, status.get(parentId) ?? {}) ?? healthy();
    return {
      ...box,
      label: shape === 'disk' ? diskNameIn(look, box.label) : box.label,
      role,
      word: isBrief && role === 'passive' ? '' : wordIn(look, word),
      members: [],
      targets: [],
      row: 0,
    };
  };
  const interrupted = findInterrupted(diagram);
  return {
    groups: groups.map((group) => toFrame(group, diagram)),
    boxes: boxes.map(toBox),
    lines: arrows.map((arrow) => ({
      ...arrow,
      ...(arrow.meaning === 'replication' &&
        arrow.label &&
        !arrow.originalLabel && { label: wordIn(look, arrow.label) }),
      role: interrupted.has(arrow) ? 'interrupted' : roleOfLine(arrow),
    })),
  };
}

/** The state of a box that is not simply in use. */
function troubleOf(
  { shape, states = [], isStandby }: DrawnBox,
  own: DiagramStatus,
  home: DiagramStatus,
): BoxState | undefined {
  if (own.failed) return ['failed', 'failed'];
  if (home.failed) return ['failed', 'offline'];
  if (isStandby) return ['standby', 'standby'];
  if (own.outage !== undefined) return ['unavailable', own.outage];
  const [bad, caution] = ['bad', 'caution'].map((wanted) =>
    states.find(({ tone }) => tone === wanted)?.word.toLowerCase(),
  );
  if (caution === 'diskless') return ['unavailable', 'detached'];
  if (bad !== undefined) return ['unavailable', bad];
  if (caution !== undefined || own.isOutdated) return ['outdated', caution ?? 'outdated'];
  if (own.isSecondary) return ['passive', 'copy, no access'];
  if (own.access === 'none')
    return ['unavailable', shape === 'service' || shape === 'export' ? 'stopped' : 'no access'];
  if (own.access === 'read-only') return ['read-only', 'read-only'];
  return own.isIdle && (shape === 'service' || shape === 'mount') ? ['standby', 'standby'] : undefined;
}

function toFrame(group: DrawnGroup, diagram: Diagram): PictureFrame {
  const { role, roleName: usual, failed, fenced, cutOff, outage } = diagram.status.get(group.elementId) ?? {};
  const [title, roleName] = [titleOf(group, diagram), usual && roleNameIn(diagram.look, usual)];
  const loss = fenced ? 'fenced' : failed ? 'failed' : outage !== undefined ? 'unavailable' : undefined;
  if (loss) return { ...group, title, role: 'down', remarks: [loss] };
  return {
    ...group,
    title,
    role: role === 'active' ? 'active' : group.shape === 'server' ? 'server' : 'frame',
    remarks: [title === group.label && title !== roleName ? roleName : undefined, cutOff].filter(
      (one) => one !== undefined,
    ),
  };
}

function roleOfLine({ meaning }: DrawnArrow): LineRole {
  if (meaning === 'replication') return 'replication';
  return meaning === 'dependency' || meaning === 'member' ? 'dependency' : 'line';
}
