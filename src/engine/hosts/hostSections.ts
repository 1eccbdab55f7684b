import type { Design } from '../../core/model/design.ts';
import type { Section } from '../../formats/document.ts';
import type { Engine } from '../createEngine.ts';
import { hostTable } from './hostTable.ts';
import { ROW_TITLE_COLUMN } from './printHostTable.ts';

/** The host table as a section of a report; none if it is empty. */
export function hostSections(engine: Engine, design: Design): Section[] {
  const { rows, columns, cellAt } = hostTable(engine, design);
  if (rows.length === 0) return [];
  const header = [ROW_TITLE_COLUMN, ...columns.map(({ title }) => title)];
  const body = rows.map(({ title }, row) => [title, ...columns.map((_, column) => cellAt(row, column)?.value ?? '')]);
  return [{ title: 'Hosts', blocks: [{ type: 'table', rows: [header, ...body] }] }];
}
