import { printDesign } from '#core/model/printDesign.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { rememberSave } from '../state/lastSave.ts';
import { currentDesign, notify } from '../state/store.ts';
import { withSchemaLink } from './schemaLink.ts';

/** Downloads the design as a file that can be opened again, here or by the command line. */
export function saveDesignFile(): void {
  const design = currentDesign();
  const name = `${downloadStem(design.title)}.quorate.json`;
  downloadFile(name, printDesign(withSchemaLink(design)), 'application/json');
  rememberSave(design, `${name} was saved`);
  notify(`Downloaded ${name}.`);
}
