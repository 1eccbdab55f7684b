import type { DotEdge } from '#formats/dot/dotGraph.ts';
import type { ImportProblem } from '../draft.ts';

export type PartRole =
  | 'site'
  | 'cluster'
  | 'pool'
  | 'server'
  | 'array'
  | 'filer'
  | 'nfs-server'
  | 'disk'
  /** A DRBD replica or a brick that has a box of its own, because it is not on a local disk. */
  | 'layer'
  | 'lun'
  | 'controller'
  | 'switch'
  | 'volume'
  | 'export'
  | 'mount'
  | 'service'
  /** A virtual IP address. */
  | 'address'
  | 'quorum'
  | 'fence'
  | 'failure-domain'
  | 'network'
  | 'unknown';

/** A frame or node in a DOT file that Quorate wrote. */
export interface DrawnPart {
  readonly role: PartRole;
  readonly name: string;
  /** Identifies the part in messages. */
  readonly place: string;
  /** The secondary texts, such as a size or a path. */
  readonly details: readonly string[];
  /** The parts that contain this part, innermost first. */
  readonly within: readonly DrawnPart[];
  /** The servers that show a standby copy of this part. Absent if the look does not draw standbys. */
  readonly standbys?: readonly DrawnPart[];
}

/** A connection between two drawn parts. `from` is the end without an arrowhead. */
export interface DrawnLink {
  /** `mirror` joins the bricks of a set, and `line` has no arrowhead. */
  readonly meaning: 'replication' | 'mirror' | 'use' | 'line';
  readonly from: DrawnPart;
  readonly to: DrawnPart;
  readonly isTwoWay?: boolean;
  readonly label: string;
  readonly place: string;
  /** The edge, if it shows only this link and can become a plain arrow instead. */
  readonly source?: DotEdge;
}

/** The content of a DOT file that Quorate wrote, in a form that is the same for every style. */
export interface DrawnTopology {
  readonly name: string;
  readonly direction: 'LR' | 'TB';
  /** With `roles`, the servers are titled "Master" and "Slave". */
  readonly titles: 'names' | 'roles';
  /** False if the graph states that there is no cluster. */
  readonly mayHaveClusters: boolean;
  /** Each part is listed after the parts that contain it. */
  readonly parts: readonly DrawnPart[];
  readonly links: readonly DrawnLink[];
  /** What was ambiguous or contradictory. */
  readonly problems: readonly ImportProblem[];
}

/** The innermost part that has this role and contains the given part. */
export function enclosing(part: DrawnPart, role: PartRole): DrawnPart | undefined {
  return part.within.find((outer) => outer.role === role);
}

/** Searches a part's details for a pattern. Returns the first capture group, or else the whole match. */
export function detailOf({ details }: Pick<DrawnPart, 'details'>, pattern: RegExp): string | undefined {
  for (const detail of details) {
    const match = pattern.exec(detail);
    if (match) return match[1] ?? match[0];
  }
  return undefined;
}
