import { useMemo } from 'react';
import type { FieldPlace } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { ExampleValue } from '#core/model/exampleValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { engine } from '#engine/editorEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { hostTable, type HostTable, type TableCell } from '#hosts/hostTable.ts';

interface HostValues {
  readonly table: HostTable;
  /** The example values, with the cells of those that are in the table. */
  readonly examples: readonly (ExampleValue & { readonly cells: readonly TableCell[] })[];
}

export function useHostTable(design: Design): HostValues {
  return useMemo(() => {
    const table = hostTable(engine, design);
    const keyOf = ({ elementId, field }: FieldPlace): string => `${elementId} ${field}`;
    const cells = groupBy(table.cells, keyOf);
    return {
      table,
      examples: listExamples(engine, design).map((one) => ({ ...one, cells: cells.get(keyOf(one)) ?? [] })),
    };
  }, [design]);
}
