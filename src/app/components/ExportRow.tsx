import { Copy, Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { copyAndNotify } from '../commands/copyAndNotify.ts';
import { Button } from '../ui/Button.tsx';
import { useInitialFocus } from '../ui/useInitialFocus.ts';

/** A row of the export dialog: a title, a description and controls. */
export function Row({
  label,
  hint,
  children,
}: {
  readonly label: string;
  readonly hint: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className="flex flex-wrap items-center gap-1.5 border-t border-line py-1.5">
      <span className="min-w-0 flex-1 basis-28 max-sm:basis-full">
        <span className="block text-sm font-medium">{label}</span>
        <span className="block text-xs text-muted">{hint}</span>
      </span>
      {children}
    </div>
  );
}

/** A button that copies text. `name` labels it for screen readers. It gets the focus if `isWanted`. */
export function CopyButton({
  name,
  text,
  disabled = false,
  isWanted = false,
}: {
  readonly name: string;
  readonly text: string;
  readonly disabled?: boolean;
  readonly isWanted?: boolean;
}) {
  const button = useInitialFocus(isWanted);
  return (
    <Button
      ref={button}
      aria-label={`Copy ${name}`}
      disabled={disabled}
      onClick={() => void copyAndNotify(text, `the ${name}`)}
    >
      <Copy aria-hidden="true" size={14} /> Copy
    </Button>
  );
}

/** A button that downloads a file. `name` labels it for screen readers. */
export function DownloadButton({
  name,
  disabled = false,
  onClick,
}: {
  readonly name: string;
  readonly disabled?: boolean;
  readonly onClick: () => void;
}) {
  return (
    <Button aria-label={`Download ${name}`} disabled={disabled} onClick={onClick}>
      <Download aria-hidden="true" size={14} /> Download
    </Button>
  );
}

/** A checkbox with its label. */
export function Tick({
  label,
  checked,
  onChange,
}: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="flex min-h-6 items-center gap-2 text-sm max-lg:min-h-11">
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.target.checked)} />
      {label}
    </label>
  );
}
