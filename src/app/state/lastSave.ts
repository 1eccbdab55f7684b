import type { Design } from '#core/model/design.ts';
import { createStore } from '../ui/createStore.ts';

/** The baseline for showing changes, and the event that set it: "kolab.quorate.json was saved". */
export interface LastSave {
  readonly design: Design;
  readonly since: string;
}

/** The design as it was last saved to a file, opened or created. Undefined until there is a design. */
export const useLastSave = createStore<{ readonly save: LastSave | undefined }>(() => ({ save: undefined }));

const saved = new WeakSet<Design>();

/** Whether this exact design is the one that was last saved, opened or created. */
export function wasSaved(design: Design): boolean {
  return saved.has(design);
}

/** Makes this design the baseline for changes. */
export function rememberSave(design: Design, since: string): void {
  saved.add(design);
  useLastSave.setState({ save: { design, since } });
}
