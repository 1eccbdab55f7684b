import { Notices } from '../../components/Notices.tsx';
import { useCheckedAnalysis } from '../../state/findings/checkedAnalysis.ts';
import { activeEntries } from '../../state/findings/findingRows.ts';
import { arrangementOf, useFindingsView } from '../../state/findings/findingsView.ts';
import { useEditor } from '../../state/store.ts';
import { SEVERITY } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';
import { Announcer } from '../findings/Announcer.tsx';

/** The notices inside the full-screen diagram, where the rest of the page is hidden from both sight and screen readers. */
export function FullScreenNotices() {
  return (
    <>
      <FindingStrip />
      <Announcer />
      <Notices place="figure" />
    </>
  );
}

/**
 * Shows the current finding over the full-screen diagram while its element is selected, because the list is hidden. Screen
 * readers get it from the announcer.
 */
function FindingStrip() {
  const view = useFindingsView();
  const analysis = useCheckedAnalysis((state) => state.analysis);
  const selection = useEditor((state) => state.selection);
  const entry = analysis && activeEntries(arrangementOf(analysis, view)).find(({ key }) => key === view.inStrip);
  if (!entry || !selection.includes(entry.finding.elementId)) return null;
  const { title, elementName, message, severity } = entry.finding;
  const { icon: Icon, one, text } = SEVERITY[severity];
  return (
    <div
      data-test={testIds.findingStrip}
      className="pointer-events-none absolute inset-x-3 bottom-3 mx-auto flex max-w-3xl items-start gap-2 rounded-lg border border-line bg-raised px-3 py-2 text-sm text-ink shadow-raised"
    >
      <Icon role="img" aria-label={one} size={16} className={`mt-0.5 shrink-0 ${text}`} />
      <p className="min-w-0">
        <span className="font-semibold">{title}</span>
        <span className="text-muted"> · {elementName || 'unnamed'}</span>
        <span className="block">{message}</span>
      </p>
    </div>
  );
}
