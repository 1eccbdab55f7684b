import type { Design } from '#core/model/design.ts';
import { styleOf } from '#core/model/views.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { readDefaultLookText } from '#platform/persistence/defaultLookText.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { chosenStyle, replaceInChosenStyle } from '../state/diagramStyle.ts';
import { loadEditor } from '../state/editorLoader.ts';
import { isBlank } from '../state/isBlank.ts';
import { loadEngine } from '../state/loadEngine.ts';
import { startEmpty } from '../state/shellState.ts';
import { currentDesign, notify, replaceDesign } from '../state/store.ts';

/** Replaces the design by a template, as one undo step. */
export async function startFromTemplate(templateId: string): Promise<void> {
  await startFrom((engine) => Promise.resolve(engine.fromTemplate(templateId)));
}

/** Replaces the design with a gallery example, as one undo step. */
export async function startFromExample(templateId: string): Promise<void> {
  await startFrom(async (engine) => {
    const { productionExamples } = await import('#templates/production/index.ts');
    const template = productionExamples.find(({ id }) => id === templateId);
    return template && engine.startFrom(template);
  });
}

/** Closes the current design and shows the start page. */
export function startNew(): void {
  startEmpty(false);
  replaceDesign('New design', blankDesign());
}

/** Starts an empty design. The open design stays saved in the browser. */
export function startOver(): void {
  // The start page cannot check a stored look on its own.
  if (readDefaultLookText() !== '')
    return void startFrom(() => Promise.resolve(blankDesign())).then(() => startEmpty(true));
  const design = currentDesign();
  if (!isBlank(design) || chosenStyle() !== styleOf(design, design.view))
    replaceInChosenStyle('New design', blankDesign());
  startEmpty(true);
}

async function startFrom(make: (engine: EditorEngine) => Promise<Design | undefined>): Promise<void> {
  try {
    const [{ engine }, { withDefaultLook }] = await Promise.all([
      loadEngine(),
      import('../state/defaultLook.ts'),
      loadEditor(),
    ]);
    const design = await make(engine);
    if (design) replaceInChosenStyle(`Start from ${design.title}`, withDefaultLook(design));
  } catch {
    notify('The editor could not be loaded. Check your connection and try again.', 'bad');
  }
}
