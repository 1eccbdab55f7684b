import { CircleAlert, Plus } from 'lucide-react';
import type { Preview } from './usePreview.ts';

/** What the stamp would add, and which findings come of it; or why it cannot be put in. */
export function WizardPreview({ preview }: { readonly preview: Preview }) {
  const Icon = preview.ok ? Plus : CircleAlert;
  return (
    <div
      role="status"
      className={`flex items-start gap-2 rounded-lg px-3 py-2 text-sm ${preview.ok ? 'bg-sunken' : 'bg-bad-soft text-bad'}`}
    >
      <Icon aria-hidden="true" size={15} className={`mt-0.5 shrink-0 ${preview.ok ? 'text-good' : ''}`} />
      <div className="min-w-0">
        <p>{preview.text}</p>
        {preview.ok && <p className="text-muted">{preview.findings}</p>}
      </div>
    </div>
  );
}
