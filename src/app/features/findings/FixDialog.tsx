import { ChangeList } from '../../components/ChangeList.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import type { FixPlan, ListedFinding } from '../../state/findings/planFix.ts';
import { openDialog } from '../../state/shellState.ts';
import { currentDesign } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { SEVERITY } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';
import { applyFix } from './resolveFinding.ts';
import { MAX_LISTED } from '#core/rules/formatNames.ts';

/** Previews a fix: the fields and elements that it changes, the findings that it resolves and introduces, and the single points of failure that it adds. */
export function FixDialog({ plan, onClose }: { readonly plan: FixPlan; readonly onClose: () => void }) {
  const { changes, gone, come, outages, withheld } = plan;
  return (
    <Dialog title="Preview changes" onClose={onClose}>
      <div data-test={testIds.fixPreview} className="flex flex-col gap-4">
        <p className="text-sm">{plan.label}.</p>
        <section>
          <Heading>Design changes</Heading>
          {changes.length === 0 && <p className="text-sm text-muted">None.</p>}
          <ChangeList changes={changes} />
        </section>
        <FindingNames
          title={gone.length === 1 ? 'Resolves 1 finding' : `Resolves ${gone.length} findings`}
          findings={gone}
        />
        {come.length > 0 && (
          <FindingNames
            title={come.length === 1 ? 'Introduces 1 finding' : `Introduces ${come.length} findings`}
            findings={come}
          />
        )}
        {come.length === 0 && <p className="text-sm text-muted">Introduces no new findings.</p>}
        <Sentences title="Reduces availability" sentences={outages} />
        <Sentences title="Skipped, because they would add a problem" sentences={withheld} />
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          {plan.before.imported && (
            <Button
              onClick={() => {
                applyFix(plan);
                if (currentDesign() === plan.before) onClose();
                else openDialog({ name: 'plan' });
              }}
            >
              Apply and plan change…
            </Button>
          )}
          <Button
            look="accent"
            data-autofocus
            disabled={plan.after === plan.before}
            onClick={() => {
              applyFix(plan);
              onClose();
            }}
          >
            Apply
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

export function FindingNames({
  title,
  findings,
}: {
  readonly title: string;
  readonly findings: readonly ListedFinding[];
}) {
  return (
    <section>
      <Heading>{title}</Heading>
      <ul className="flex flex-col gap-1 text-sm">
        {findings.slice(0, MAX_LISTED).map((finding, at) => {
          const { icon: Icon, one, text } = SEVERITY[finding.severity];
          return (
            <li key={`${finding.ruleId} ${finding.elementId} ${at}`} className="flex items-start gap-2">
              <Icon role="img" aria-label={one} size={14} className={`mt-0.5 shrink-0 ${text}`} />
              <span className="min-w-0">
                {finding.title} <span className="text-muted">· {finding.elementName || 'unnamed'}</span>
              </span>
            </li>
          );
        })}
      </ul>
      {findings.length > MAX_LISTED && (
        <p className="mt-1 text-sm text-muted">and {findings.length - MAX_LISTED} more</p>
      )}
    </section>
  );
}

function Sentences({ title, sentences }: { readonly title: string; readonly sentences: readonly string[] }) {
  if (sentences.length === 0) return null;
  const { icon: Icon, text } = SEVERITY.warning;
  return (
    <section>
      <Heading>{title}</Heading>
      <ul className="flex flex-col gap-1 text-sm">
        {[...new Set(sentences)].map((sentence) => (
          <li key={sentence} className="flex items-start gap-2">
            <Icon aria-hidden="true" size={14} className={`mt-0.5 shrink-0 ${text}`} />
            <span className="min-w-0">{sentence}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Heading({ children }: { readonly children: string }) {
  return <h3 className="mb-1 text-xs font-semibold text-muted">{children}</h3>;
}
