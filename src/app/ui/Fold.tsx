import { ChevronRight } from 'lucide-react';
import { useState, type ComponentProps, type ReactNode } from 'react';
import { readPreference, savePreference } from '#platform/persistence/preferences.ts';

/** A heading that hides its content until it is clicked. */
export function Fold({
  title,
  children,
  ...rest
}: Omit<ComponentProps<'details'>, 'title'> & { readonly title: ReactNode }) {
  return (
    <details {...rest}>
      <summary className="flex list-none items-center gap-1 py-1 text-sm font-medium text-muted hover:text-ink">
        <FoldMark className="[[open]>summary>&]:rotate-90" /> {title}
      </summary>
      <div className="mt-2 flex flex-col gap-2.5">{children}</div>
    </details>
  );
}

export function FoldMark({ className }: { readonly className: string }) {
  return <ChevronRight aria-hidden="true" size={14} className={`shrink-0 transition-transform ${className}`} />;
}

/** The names of the open folds among `names`, and a function that opens or closes one. The browser remembers them. */
export function useOpenFolds(
  names: readonly string[],
): readonly [readonly string[], (name: string, isOpen: boolean) => void] {
  const keyOf = (name: string): string => `quorate-fold-${name}`;
  const [open, setOpen] = useState(() => names.filter((name) => readPreference(keyOf(name), ['open'], '') === 'open'));
  const change = (name: string, isOpen: boolean): void => {
    if (isOpen === open.includes(name)) return;
    savePreference(keyOf(name), isOpen ? 'open' : 'closed');
    setOpen(isOpen ? [...open, name] : open.filter((other) => other !== name));
  };
  return [open, change];
}
