import type { Design } from '#core/model/design.ts';
import { printHardwareCsv } from '#document/printHardwareCsv.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { engine } from '#engine/editorEngine.ts';

/** Downloads the list of what to buy. */
export function downloadHardware(design: Design): void {
  downloadFile(`${downloadStem(design.title)}-hardware.csv`, printHardwareCsv(engine, design), 'text/csv');
}
