import type { ReactNode } from 'react';

export function CheckRow({
  isOn,
  isFixed = false,
  onChange,
  children,
}: {
  readonly isOn: boolean;
  readonly isFixed?: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: ReactNode;
}) {
  return (
    <label className="flex min-h-7 items-center gap-2 text-sm wrap-anywhere max-lg:min-h-9">
      <input type="checkbox" checked={isOn} disabled={isFixed} onChange={(event) => onChange(event.target.checked)} />
      {children}
    </label>
  );
}
