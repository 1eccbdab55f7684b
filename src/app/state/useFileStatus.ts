import { useFiles } from './fileOnDisk.ts';
import { useEditor } from './store.ts';

/** Name of the file of the design on the screen, and whether the design has changed since; undefined without a file. */
export function useFileStatus(): { readonly name: string; readonly isBehind: boolean } | undefined {
  const designId = useEditor((state) => state.designId);
  const present = useEditor((state) => state.history.present);
  const file = useFiles((state) => state.files.get(designId));
  return file && { name: file.handle.name, isBehind: file.design !== present };
}
