import type { BoxRole, FrameRole, LineRole } from '#core/model/look.ts';
import type { ElementId } from '#core/model/element.ts';
import type { DrawnArrow, DrawnBox, DrawnGroup } from '../model/diagram.ts';

export interface PictureFrame extends DrawnGroup {
  readonly role: FrameRole;
  readonly title: string;
  /** What stands beside the title: the role of a server, and what a scenario has done to it. */
  readonly remarks: readonly string[];
}

export interface NamedBox extends DrawnBox {
  /** Its dependencies, where no line shows them: "needs LDAP". */
  readonly remarks?: readonly string[];
}

export interface PictureBox extends NamedBox {
  readonly role: BoxRole;
  /** The state in words. Empty if it goes without saying. */
  readonly word: string;
  /** The further boxes that it stands for. Each has its own lines of text. */
  readonly members: readonly NamedBox[];
  /** The storage that it uses, where no line shows that. */
  readonly targets: readonly string[];
  /** Its row in its machine, from 0. Peers have the same rows. */
  readonly row: number;
  /** For the shape `resource`: it stands for bricks, not for DRBD. */
  readonly isBrickSet?: boolean;
  /** It is outside its server, in that server's `row`. */
  readonly beside?: { readonly serverId: ElementId; readonly side: 'left' | 'right' };
}

export interface PictureLine extends DrawnArrow {
  readonly role: LineRole;
  /** It joins neighbors, or two boxes in the same row of them. */
  readonly isLevel?: boolean;
  /** Its ends before they became members of groups. */
  readonly members?: readonly [from: ElementId, to: ElementId];
}

/** What the Graphviz style draws of a diagram. Groups and boxes are in drawing order. */
export interface Picture {
  readonly groups: readonly PictureFrame[];
  readonly boxes: readonly PictureBox[];
  readonly lines: readonly PictureLine[];
  /** The peers of each machine from left to right, including itself. */
  readonly peers: ReadonlyMap<ElementId | undefined, readonly [ElementId, ...ElementId[]]>;
}

/** A line of text in a box, with the box or member that it is about. */
export interface BoxText {
  readonly text: string;
  readonly part: DrawnBox;
}

export function textsOf(box: PictureBox): BoxText[] {
  const { members, targets, word } = box;
  const linesOf = (part: DrawnBox, texts: readonly string[]): BoxText[] =>
    texts.flatMap((text) => text.split('\n')).flatMap((text) => (text.trim() === '' ? [] : { text, part }));
  return [
    ...[box, ...members].flatMap((part) =>
      linesOf(part, [part.label, ...(part.remarks ?? []).map((text) => `(${text})`), ...(part.description ?? [])]),
    ),
    ...linesOf(box, [...targets.map((name) => `on ${name}`), word]),
  ];
}
