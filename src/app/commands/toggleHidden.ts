import type { ElementId } from '#core/model/element.ts';
import { boxesAround, boxesOf } from '#diagram/tiles/boxes.ts';
import { siblingsOf } from '#diagram/placement/siblings.ts';
import { appearanceTarget, appearanceVerdict, sharedAppearance, type AppearanceTarget } from '../state/appearance.ts';
import { shownDrawing } from '../state/shownDrawing.ts';
import { shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, notify, useEditor } from '../state/store.ts';

/** Hides the selection in the view on the screen, or shows it again. What a hidden frame holds stays, so the notice offers to hide that too. */
export function toggleHidden({ keys, name }: AppearanceTarget = appearanceTarget()): void {
  const hidden = !sharedAppearance(shownView(currentDesign()), keys).hidden;
  const contents = hidden ? contentsOf(new Set(keys)) : [];
  const isDone = applyVerdict(appearanceVerdict(`${hidden ? 'Hide' : 'Show'} ${name} in this view`, keys, { hidden }));
  if (!isDone || contents.length === 0) return;
  notify(useEditor.getState().notice?.text ?? '', 'good', {
    label: 'Hide the contents too',
    run: () => toggleHidden({ keys: contents, name: `the contents of ${name}` }),
  });
}

/** The boxes and frames in some frames, without the parts of machines. */
function contentsOf(frameIds: ReadonlySet<string>): ElementId[] {
  const [drawing, layout] = [shownDrawing(), shownDrawing()?.layout()];
  if (!drawing || !layout) return [];
  return boxesOf(drawing).flatMap(({ id, parent }) =>
    !frameIds.has(id) && siblingsOf(layout, id) && boxesAround(parent).some((one) => frameIds.has(one.id)) ? id : [],
  );
}
