import { groupBy } from '#core/model/groupBy.ts';
import type { DrawnBox } from '../model/diagram.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Picture, PictureBox } from './picture.ts';

type Draft = Omit<Picture, 'peers'>;

/** The boxes that can be in a group, in the order of their lines. */
const GROUPED: readonly DrawnBox['shape'][] = ['service', 'export', 'address'];

/**
 * Makes one box of the services and exports that use the same storage on a server, with their virtual IP addresses. What differs in state or
 * color, and what the author has pointed at, keeps its own box.
 */
export function mergeServices(draft: Draft): Draft {
  const tree = diagramTree(draft);
  const uses = groupBy(
    draft.lines.filter(({ meaning }) => meaning === 'use'),
    ({ from }) => from,
  );
  const singled = new Set(
    draft.lines.flatMap(({ meaning, from, to }) => (meaning === 'plain' || meaning === 'member' ? [from, to] : [])),
  );
  const isFree = ({ shape, elementId, of = elementId, parentId }: PictureBox): boolean =>
    GROUPED.includes(shape) && !singled.has(of) && tree.groupOf(parentId)?.shape === 'server';
  const keyOf = (box: PictureBox): string => {
    const targets = (uses.get(box.elementId) ?? []).map(({ to }) => to);
    const followed = box.shape === 'address' ? tree.boxOf(targets[0]) : undefined;
    if (!isFree(box) || targets.length === 0) return box.elementId;
    const isWithService = followed?.shape === 'service' && followed.parentId === box.parentId;
    if (isWithService && stateOf(followed) === stateOf(box)) return keyOf(followed);
    return [box.parentId, tree.boxOf(box.of ?? box.elementId)?.parentId, stateOf(box), ...targets].join('\n');
  };
  const groups = [...groupBy(draft.boxes, keyOf).values()].map((own) =>
    own.toSorted((a, b) => GROUPED.indexOf(a.shape) - GROUPED.indexOf(b.shape)),
  );
  const groupOf = new Map(groups.flatMap((own) => own.map(({ elementId }) => [elementId, own] as const)));
  const endAt = (id: string): string => groupOf.get(id)?.[0]?.elementId ?? id;

  const boxes = groups.flatMap(([first, ...others]) => {
    // An address is only where it is active, and then says so in place of a word.
    const members = others.filter(({ shape, isStandby }) => shape !== 'address' || !isStandby);
    const hasAddress = first?.role === 'plain' && members.some(({ shape }) => shape === 'address');
    return first ? { ...first, members, ...(hasAddress && { word: '' }) } : [];
  });
  const lines = draft.lines
    .map((line) => ({ ...line, from: endAt(line.from), to: endAt(line.to), members: [line.from, line.to] as const }))
    .filter(({ from, to, meaning }) => from !== to || meaning !== 'use');
  return { ...draft, boxes, lines };
}

function stateOf({ role, tint }: PictureBox): string {
  return `${role === 'writable' ? 'plain' : role} ${tint}`;
}
