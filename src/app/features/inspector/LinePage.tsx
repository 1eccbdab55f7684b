import { isCallout } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { explainLine, lineCommands } from '../../commands/lineCommands.ts';
import { AppearanceFields } from './AppearanceFields.tsx';
import { NoteField } from './NoteField.tsx';
import { Button } from '../../ui/Button.tsx';

/** The inspector of a line that is not an element, such as a dependency, and of a callout. */
export function LinePage({ design, line }: { readonly design: Design; readonly line: LineRef }) {
  const title = engine.line(design, line)?.title;
  const [ownerId = ''] = line.elementIds;
  const annotated = isCallout(`${ownerId}~${line.key}`) ? design.elements[ownerId] : undefined;
  return (
    <div className="flex flex-col items-start gap-1.5">
      <h2 className="text-sm font-semibold">{annotated ? 'Callout' : 'Line'}</h2>
      <p className="text-xs text-muted">{title === undefined ? explainLine(line) : `It shows ${title}.`}</p>
      {annotated && (
        <div className="w-full">
          <NoteField element={annotated} note={annotated.note} />
        </div>
      )}
      {lineCommands(line).map(({ label, run }) => (
        <Button key={label} className="text-left" onClick={run}>
          {label}
        </Button>
      ))}
      <AppearanceFields />
    </div>
  );
}
