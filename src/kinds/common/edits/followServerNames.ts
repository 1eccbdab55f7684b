import type { Edit } from '#core/edits/edit.ts';
import { patchViews } from '#core/edits/patchView.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Server } from '../model/elements/index.ts';

/** A view may title servers by role only until the user gives one a name or hostname. */
export function followServerNames(before: DesignIndex, after: DesignIndex): Edit {
  const isNamed = after.all(Server).some(({ id, name, hostName }) => {
    const old = before.find(Server, id);
    return old !== undefined && (old.name !== name || old.hostName !== hostName);
  });
  return (design) => (isNamed ? patchViews(design, () => ({ titles: 'names' })) : design);
}
