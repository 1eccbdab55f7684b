import type { Design } from '#core/model/design.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { formatUnits, listPurchases } from '#engine/resilience/listHardware.ts';
import { printCsv } from '#formats/sheetRow.ts';
import { HARDWARE_TOPICS } from '#kinds/contract/hardware.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { createExampleMarker } from './markExamples.ts';

/** The rows of the document's table "What to buy" as a CSV file, with a column for each topic. */
export function printHardwareCsv(engine: EditorEngine, source: Design): string {
  const design = withoutSecrets(source, engine.catalog);
  const { isExample } = createExampleMarker(engine, design);
  const rows = listPurchases(engine.analyze(design).index, (text, elementId, field) =>
    isExample(elementId, field) ? `${text} (example)` : text,
  );
  return printCsv([
    ['Item', 'To buy', 'For', 'Already owned', 'Owned for', ...Object.values(HARDWARE_TOPICS), 'Not specified'],
    ...rows.map(({ item, units, specification, unspecified }) => [
      item,
      ...[false, true].flatMap((isOwned) => {
        const own = units.filter((unit) => unit.isOwned === isOwned);
        return [own.length, formatUnits(own)];
      }),
      ...Object.values(specification).map((phrases) => phrases.join(', ')),
      unspecified.join(', '),
    ]),
  ]);
}
