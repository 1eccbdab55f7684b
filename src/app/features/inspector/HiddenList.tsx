import type { Design } from '#core/model/design.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { toggleHidden } from '../../commands/toggleHidden.ts';
import { describeKey } from '../../state/appearance.ts';
import { useShownView } from '../../state/shownView.ts';
import { Button } from '../../ui/Button.tsx';

/** What the view on the screen hides. Lines are not in the outline, so only this list can bring them back. */
export function HiddenList({ design }: { readonly design: Design }) {
  const hidden = Object.entries(useShownView().appearance ?? {}).flatMap(([key, own]) => (own.hidden ? key : []));
  if (hidden.length === 0) return null;
  return (
    <section aria-label="Hidden in this view" className="flex flex-col items-start">
      <h4 className="mb-1 text-sm text-muted">Hidden in this view</h4>
      {[...groupBy(hidden, (key) => describeKey(design, key))].map(([name, keys]) => (
        <Button key={name} look="word" size="small" className="text-left" onClick={() => toggleHidden({ keys, name })}>
          Show {name}
        </Button>
      ))}
    </section>
  );
}
