import { isBelow } from './dataMount.ts';
import { pathInside } from './pathInside.ts';

/** Where a path lies after the one around it has moved: /srv/kolab/imap is /srv/mail/imap after /srv/kolab became /srv/mail. */
export function movedPath(path: string, from: string, to: string): string {
  // What lies in the root directory, or in no directory, does not move with it.
  if (pathInside(from, '') === '' || !isBelow(path, from)) return path;
  const inside = pathInside(path, from);
  return inside === '' ? to : `${to.replace(/\/+$/, '')}/${inside}`;
}
