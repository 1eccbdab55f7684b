import { useState } from 'react';
import type { ElementChange } from '#core/edits/diffDesigns.ts';
import { Button } from '../ui/Button.tsx';
import { ChangeItem } from '../ui/ChangeItem.tsx';

const AT_ONCE = 50;

/** Pending changes to elements. A long list grows on request. */
export function ChangeList({ changes }: { readonly changes: readonly ElementChange[] }) {
  const [count, setCount] = useState(AT_ONCE);
  return (
    <>
      <ul className="flex flex-col gap-2">
        {changes.slice(0, count).map((change) => (
          <ChangeItem key={change.elementId ?? change.name} change={change} />
        ))}
      </ul>
      {changes.length > AT_ONCE && (
        <Button className="mt-2" disabled={count >= changes.length} onClick={() => setCount(count + AT_ONCE)}>
          Show more ({Math.min(count, changes.length)} of {changes.length} shown)
        </Button>
      )}
    </>
  );
}
