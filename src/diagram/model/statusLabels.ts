import type { DiagramStatus, DrawnBox } from './diagram.ts';
import type { Palette, Tone } from './theme.ts';

/** The state of a box as a word, so that colour never stands alone; empty where there is nothing to say. */
export function accessLabel(box: Pick<DrawnBox, 'shape'>, { access, failed, partial }: DiagramStatus): string {
  if (failed) return 'failed';
  if (access === undefined) return '';
  if (box.shape === 'service') return access === 'none' ? 'stopped' : 'running';
  if (access === 'read-write' && partial !== undefined) return partial;
  return { 'read-write': 'read-write', 'read-only': 'read-only', none: 'no access' }[access];
}

/** The state of a server as a word; empty for groups that have none. */
export function roleLabel({ role, failed, fenced }: DiagramStatus): string {
  if (fenced) return 'fenced';
  if (failed) return 'failed';
  return role ?? '';
}

/** Line, surface and ink for a box in this state. */
export function toneOf({ access, failed, partial }: DiagramStatus, palette: Palette): Tone {
  if (failed || access === 'none') return palette.bad;
  if (access === 'read-only') return palette.caution;
  return access === 'read-write' && partial === undefined ? palette.good : palette.card;
}
