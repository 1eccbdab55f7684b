import { isBelow } from './dataMount.ts';
import { pathInside } from '../values/pathInside.ts';

/** Rebases a path after its parent has moved: /srv/kolab/imap becomes /srv/mail/imap when /srv/kolab becomes /srv/mail. */
export function movedPath(path: string, from: string, to: string): string {
  // Leave the path unchanged if `from` is empty or the root directory.
  if (pathInside(from, '') === '' || !isBelow(path, from)) return path;
  const inside = pathInside(path, from);
  return inside === '' ? to : `${to.replace(/\/+$/, '')}/${inside}`;
}
