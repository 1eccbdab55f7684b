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
  /** A DRBD replica or a brick that has a row of its own, because it is not on a local disk. */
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

/** A frame, node, card or row of an exported diagram. */
export interface DrawnPart {
  readonly role: PartRole;
  readonly name: string;
  /** Identifies it in messages. */
  readonly place: string;
  readonly hostName?: string;
  /** The small print, such as a size or a path. */
  readonly details: readonly string[];
  /** The parts around it, innermost first. */
  readonly within: readonly DrawnPart[];
  /** The servers that show it as a standby; absent in a style that does not draw standbys. */
  readonly standbys?: readonly DrawnPart[];
}

/** An edge, or a row that names another part. It starts at the end without an arrowhead. */
export interface DrawnLink {
  /** `mirror` joins the bricks of a set, and `line` has no arrowhead. */
  readonly meaning: 'replication' | 'mirror' | 'use' | 'line';
  readonly from: DrawnPart;
  readonly to: DrawnPart;
  readonly isTwoWay?: boolean;
  readonly label: string;
  readonly place: string;
}

/** What a DOT export shows, in the same terms for every style. */
export interface DrawnTopology {
  readonly name: string;
  readonly direction: 'LR' | 'TB';
  /** With `roles`, the servers are titled "Master" and "Slave". */
  readonly titles: 'names' | 'roles';
  /** A part comes after those around it. */
  readonly parts: readonly DrawnPart[];
  readonly links: readonly DrawnLink[];
  /** What was ambiguous or contradictory. */
  readonly problems: readonly ImportProblem[];
}

/** The innermost part with this role around a part. */
export function enclosing(part: DrawnPart, role: PartRole): DrawnPart | undefined {
  return part.within.find((outer) => outer.role === role);
}

/** The first group of the pattern, or the whole match, in the first detail that matches. */
export function detailOf({ details }: Pick<DrawnPart, 'details'>, pattern: RegExp): string | undefined {
  for (const detail of details) {
    const match = pattern.exec(detail);
    if (match) return match[1] ?? match[0];
  }
  return undefined;
}
