import type { DiagramStatus, DrawnBox } from './diagram.ts';

/** The state of a box as a word, so that it does not depend on color alone. Empty if it has none. */
export function accessLabel(box: Pick<DrawnBox, 'shape'>, { access, failed, partial, outage }: DiagramStatus): string {
  if (failed) return 'failed';
  if (outage !== undefined) return outage;
  if (access === undefined) return '';
  if (box.shape === 'service') return access === 'none' ? 'stopped' : 'running';
  if (access === 'read-write' && partial !== undefined) return partial;
  return { 'read-write': 'read-write', 'read-only': 'read-only', none: 'no access' }[access];
}

/** The state of a server as a word; empty for groups that have none. */
export function roleLabel({ role, failed, fenced, cutOff, outage }: DiagramStatus): string {
  if (fenced) return 'fenced';
  if (failed) return 'failed';
  if (outage !== undefined) return 'unavailable';
  return cutOff ?? role ?? '';
}
