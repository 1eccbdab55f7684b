import { useId } from 'react';
import { calloutTextOf } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { calloutOwner, explainLine, lineCommands } from '../../commands/lineCommands.ts';
import { calloutVerdict } from '../../state/appearance.ts';
import { useShownView } from '../../state/shownView.ts';
import { commit } from '../../state/store.ts';
import { AppearanceFields } from './AppearanceFields.tsx';
import { FieldRow } from './FieldRow.tsx';
import { TextArea } from './TextArea.tsx';
import { Button } from '../../ui/Button.tsx';

/** The inspector of a line that is not an element, such as a dependency, and of a callout. */
export function LinePage({ design, line }: { readonly design: Design; readonly line: LineRef }) {
  const title = engine.line(design, line)?.title;
  const owner = calloutOwner(line);
  const explanation = title === undefined ? explainLine(line) : `It shows ${title}.`;
  return (
    <div className="flex flex-col items-start gap-1.5">
      <h2 className="text-sm font-semibold">{owner ? 'Callout' : 'Line'}</h2>
      {owner ? <CalloutField key={owner.id} element={owner} /> : <p className="text-xs text-muted">{explanation}</p>}
      {lineCommands(line).map(({ label, run }) => (
        <Button key={label} className="text-left" onClick={run}>
          {label}
        </Button>
      ))}
      <AppearanceFields />
    </div>
  );
}

const HELP = { label: 'Text', help: 'Appears only in this view.' };

function CalloutField({ element }: { readonly element: ElementBase }) {
  const [id, { appearance }] = [useId(), useShownView()];
  const accept = (text: string): Result<string, string> => {
    if (text.trim() === '') return fail('Enter a text, or delete the callout.');
    const verdict = calloutVerdict(element, text);
    if (verdict.ok) commit(verdict.label, verdict.edit, `callout:${element.id}`);
    return verdict.ok ? succeed(text) : fail(verdict.why);
  };
  return (
    <div className="w-full">
      <FieldRow id={id} label="Text" note={HELP}>
        <TextArea id={id} stored={calloutTextOf(appearance, element)} describedBy={`${id}-note`} accept={accept} />
      </FieldRow>
    </div>
  );
}
