import { wordIn, WORDS, type Word } from '#core/model/look.ts';
import { dotText } from '#formats/dot/dotText.ts';
import type { Diagram } from '../model/diagram.ts';
import type { Picture, PictureBox, PictureLine } from '../picture/picture.ts';
import type { Attributes } from './dotLook.ts';
import type { DotNames } from './dotNames.ts';

/** The attributes that tell the DOT import what a reader sees at once. They hold no names or values. */
export interface ImportHints {
  /** Whether mounts and clusters that are not drawn do not exist either, which the import would otherwise assume. And the usual labels behind those of the look. */
  readonly graph: Attributes;
  /** The node that a box is a copy of, and the types of the elements in a group. */
  box(box: PictureBox): Attributes;
  /** Which members of a group a dependency means, counted from 1. */
  line(line: PictureLine): Attributes;
}

/** The attribute of the graph that holds the look's label for a usual one. */
export function wordAttribute(usual: Word): string {
  return `for_${usual.replace(/\W+/g, '_')}`;
}

export function importHints({ types, arrows, look }: Diagram, { boxes }: Picture, names: DotNames): ImportHints {
  const groups = new Map(
    boxes.flatMap((box) => [box, ...box.members].map(({ elementId }) => [elementId, box] as const)),
  );
  const targets = new Map(arrows.map(({ id, to }) => [id, to]));
  const lacks = (type: string, user: string): string | undefined =>
    boxes.some(({ shape }) => shape === user) && !Object.values(types).includes(type) ? 'none' : undefined;
  return {
    graph: {
      mounts: lacks('mount', 'service'),
      clusters: lacks('cluster', 'disk') ?? lacks('cluster', 'mount'),
      ...Object.fromEntries(
        Object.values(WORDS)
          .flat()
          .map((usual) => [
            wordAttribute(usual),
            wordIn(look, usual) === usual ? undefined : dotText(wordIn(look, usual)),
          ]),
      ),
    },
    box: (box) => {
      const original = groups.get(box.of ?? '');
      const held = [box, ...box.members].map(({ elementId, of = elementId, shape }) =>
        types[of] === 'nfs-server' ? 'nfs-server' : shape,
      );
      const isPlain = box.shape === 'resource' || (held.length === 1 && held[0] === box.shape);
      const isCopy = original && (box.isStandby === true || original.elementId === box.of);
      return { of: isCopy ? names.nodeOf(original.elementId) : undefined, holds: isPlain ? undefined : held.join(' ') };
    },
    line: ({ id, mergedIds = [], to, meaning }) => {
      const box = groups.get(to);
      if (meaning !== 'dependency' || !box || box.members.length === 0) return {};
      const needed = new Set([id, ...mergedIds].map((one) => targets.get(one)));
      return {
        members: [box, ...box.members].flatMap(({ elementId }, at) => (needed.has(elementId) ? at + 1 : [])).join(' '),
      };
    },
  };
}
