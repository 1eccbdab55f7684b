import { useMemo, useState } from 'react';
import type { Verdict } from '#core/edits/verdict.ts';
import { findTargets, type Target } from '../commands/findTargets.ts';
import { pickTarget, otherSelected } from '../commands/pickTarget.ts';
import { closeTargets, type TargetList } from '../state/elementUi.ts';
import { useEditor } from '../state/store.ts';
import { testIds } from '../ui/testIds.ts';
import { Dialog } from './Dialog.tsx';

/** The style of the first target, which Enter chooses. */
const FIRST = 'first-target';

/** The title and the empty message of each list. */
const WORDS: Readonly<
  Record<TargetList['purpose'], (name: string) => { readonly title: string; readonly nothing: string }>
> = {
  link: (name) => ({ title: `Link ${name} to`, nothing: 'There are no elements to link to.' }),
  arrow: (name) => ({ title: `Draw an arrow from ${name} to`, nothing: 'There are no other elements.' }),
  move: (name) => ({ title: `Move ${name} to`, nothing: 'There is no other valid location.' }),
  add: (name) => ({ title: `Add to ${name}`, nothing: 'No elements can be added here.' }),
  follow: (name) => ({ title: `Elements linked to ${name}`, nothing: 'There are no linked elements.' }),
  surround: (name) => ({
    title: `Group ${name} into a new location or group`,
    nothing: 'No location or group can contain this selection.',
  }),
};

/** The keyboard alternative to dragging. Lists the targets for linking, moving or adding to an element, and why other targets are refused. */
export function TargetDialog(list: TargetList) {
  const { elementId, purpose } = list;
  const design = useEditor((state) => state.history.present);
  const [search, setSearch] = useState('');
  const [others] = useState(() => otherSelected(elementId));
  const all = useMemo(() => findTargets(design, elementId, purpose, others), [design, elementId, purpose, others]);
  const name = design.elements[elementId]?.name ?? '';
  const isAboutAll = purpose === 'surround' && others.length > 0;
  const { title, nothing } = WORDS[purpose](isAboutAll ? `${others.length + 1} elements` : name);
  const wanted = search.trim().toLowerCase();
  const targets = all.filter(({ label }) => label.toLowerCase().includes(wanted));
  const possible = targets.filter(({ verdict }) => verdict.ok);
  const refused = targets.filter(({ verdict }) => !verdict.ok);
  const choose = (target: Target): void => {
    closeTargets();
    pickTarget(list, target);
  };
  return (
    <Dialog title={title} isSteady onClose={closeTargets}>
      <div data-test={testIds.targets}>
        <input
          data-autofocus
          data-search
          aria-label="Search targets"
          placeholder="Search"
          value={search}
          onChange={(event) => setSearch(event.target.value)}
          aria-describedby={possible.length > 0 ? FIRST : undefined}
          onKeyDown={(event) => {
            const [first] = possible;
            if (event.key === 'Enter' && !event.repeat && first) {
              // Otherwise the same Enter would press the button that regains the focus.
              event.preventDefault();
              choose(first);
            } else walkButtons(event);
          }}
          className="peer w-full rounded-md border border-line-strong bg-surface px-3 py-2 text-sm placeholder:text-faint"
        />
        {possible.length === 0 && <p className="px-2 py-5 text-center text-sm text-muted">{nothing}</p>}
        <Possible targets={possible} onChoose={choose} />
        <Refused targets={refused} isOpen={possible.length === 0} />
      </div>
    </Dialog>
  );
}

function Possible({
  targets,
  onChoose,
}: {
  readonly targets: readonly Target[];
  readonly onChoose: (target: Target) => void;
}) {
  return (
    // While the search box has the focus, Enter chooses the first target.
    <ul className="mt-2 peer-focus:[&>li:first-child>button]:bg-hover">
      {targets.map((target, at) => (
        <li key={target.key}>
          <button
            type="button"
            id={at === 0 ? FIRST : undefined}
            onKeyDown={walkButtons}
            onClick={() => onChoose(target)}
            className="w-full rounded-md px-2.5 py-1.5 text-left text-sm hover:bg-hover focus-visible:bg-hover max-lg:py-2.5"
          >
            <span className="block">{target.label}</span>
            {wordsOf(target.verdict) !== target.label && (
              <span className="block text-xs text-muted">{wordsOf(target.verdict)}</span>
            )}
          </button>
        </li>
      ))}
    </ul>
  );
}

function Refused({ targets, isOpen }: { readonly targets: readonly Target[]; readonly isOpen: boolean }) {
  if (targets.length === 0) return null;
  return (
    <details open={isOpen} className="mt-3 border-t border-line pt-2">
      <summary className="px-2.5 py-1 text-xs text-muted">Unavailable ({targets.length})</summary>
      <ul>
        {targets.map((target) => (
          <li key={target.key} className="px-2.5 py-1.5 text-sm">
            <span className="block text-muted">{target.label}</span>
            <span className="block text-xs text-faint">{wordsOf(target.verdict)}</span>
          </li>
        ))}
      </ul>
    </details>
  );
}

function wordsOf(verdict: Verdict): string {
  return verdict.ok ? verdict.label : verdict.why;
}

/**
 * Arrow keys move between the search box and the targets. The first target is highlighted while the box has the focus, so Down
 * goes to the second.
 */
function walkButtons(event: React.KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  const list = event.currentTarget.closest(`[data-test="${testIds.targets}"]`);
  const stops = [...(list?.querySelectorAll<HTMLElement>('input, button') ?? [])];
  const at = stops.findIndex((stop) => stop === document.activeElement);
  const next = at === 0 && step === 1 ? 2 : at + step;
  stops[Math.min(stops.length - 1, Math.max(0, next))]?.focus();
  event.preventDefault();
}
