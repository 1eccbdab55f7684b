import { inSequence, putElements, type Edit } from '#core/edits/edit.ts';
import { nameAfterFieldChange, versionsAfterPatch } from '#core/edits/rename.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { normalizeValue, type Normalized } from '#core/model/valueFormat.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { withFollowUpEdits } from '#engine/withFollowUpEdits.ts';
import type { CellSyntax, JointCodec } from '#kinds/contract/hostCell.ts';
import { findCellProblems, type CellProblem } from './findCellProblems.ts';
import { cellValue, hostTable, type CellChanges, type TableCell } from './hostTable.ts';
import { inferSubnets, type SubnetProposal } from './inferSubnets.ts';

/** The result of validating changes to the host table. */
export interface HostPlan {
  /** Applies all valid changes. Use it only if there are no problems. */
  readonly edit: Edit;
  /** The invalid cells in reading order, with at most one problem per cell. */
  readonly problems: readonly CellProblem[];
  /** Subnets that would resolve problems, but need confirmation. */
  readonly proposals: readonly SubnetProposal[];
  /** The cells that the edit changes although nothing was entered in them: inferred subnets and renumbered addresses. They have their new values. */
  readonly followed: readonly TableCell[];
}

/** Validates texts entered in the host table together, so that values can be swapped and a whole network can move at once. */
export function planHostChanges(engine: EditorEngine, design: Design, entered: CellChanges): HostPlan {
  const table = hostTable(engine, design);
  const { index } = engine.analyze(design);
  const changes = new Map(
    table.cells.flatMap(({ key, value }) => {
      const text = entered.get(key)?.trim() ?? value;
      return text === value || entered.get(key) === value ? [] : [[key, text] as const];
    }),
  );
  const inferred = inferSubnets(table, changes, (cell, text) => normalizeCell(index, cell, text).text);
  const given = new Set(changes.keys());
  for (const { cell, cidr, isCertain } of inferred) if (isCertain) changes.set(cell.key, cidr);

  const values = new Map<TableCell, string>();
  const joint = new Map<JointCodec['writeAll'], [TableCell, string][]>();
  const invalid = new Map<TableCell, CellProblem>();
  const read = (cells: readonly TableCell[], context: DesignIndex): void => {
    for (const cell of cells) {
      const [{ syntax }, text] = [cell, changes.get(cell.key) ?? ''];
      if ('writeAll' in syntax) {
        const message = syntax.whyNot(text);
        if (message !== undefined) invalid.set(cell, { cell, message });
        else joint.set(syntax.writeAll, [...(joint.get(syntax.writeAll) ?? []), [cell, text]]);
        continue;
      }
      const result = readCell(context, { ...cell, syntax }, text);
      if (!result.ok) invalid.set(cell, { cell, message: result.error });
      else if (result.value !== cell.value) values.set(cell, result.value);
    }
  };
  const changed = table.cells.filter(({ key }) => changes.has(key));
  // Subnets come first, because the prefix length of an address is checked against them.
  read(changed.filter(isSubnet), index);
  read(
    changed.filter((cell) => !isSubnet(cell)),
    engine.analyze(writeCells(engine.catalog, design, values)).index,
  );
  const edits = [...joint].map(([writeAll, texts]) => writeAll(engine.catalog, texts));

  const write = withFollowUpEdits(engine.kinds, engine.analyze).edit(
    inSequence([(current) => writeCells(engine.catalog, current, values), ...edits]),
  );
  const typed = [
    ...changed.filter(({ key }) => given.has(key)),
    ...inferred.flatMap(({ cell, isStated }) => (isStated ? cell : [])),
  ];
  const edit: Edit = (current, newId) => markEntered(engine.catalog, write(current, newId), typed);
  const after = edit(design, sequentialIds(design.elements));
  const conflicts = findCellProblems(table, engine.analyze(after).index).map(
    (problem) => [problem.cell, problem] as const,
  );
  const problems = new Map([...conflicts, ...invalid]);
  return {
    edit,
    problems: table.cells.flatMap((cell) => problems.get(cell) ?? []),
    proposals: inferred.filter(({ isCertain }) => !isCertain),
    followed: table.cells.flatMap((cell) => {
      const value = cellValue(after, cell);
      return given.has(cell.key) || value === cell.value ? [] : { ...cell, value };
    }),
  };
}

function isSubnet(cell: TableCell): boolean {
  return cell.network?.role === 'subnet';
}

/** A text in the standard notation of the cell's field. */
function normalizeCell(index: DesignIndex, cell: TableCell, text: string): Normalized {
  const element = index.get(cell.elementId);
  const schema = element && index.catalog.get(element.type)?.fields[cell.field];
  if (!element || !schema) return { text, causes: [] };
  return normalizeValue(text, metadataOf(schema)?.format, { element, index });
}

/** The value to store for a text entered in a cell, or a sentence that explains why it is invalid. */
function readCell(
  index: DesignIndex,
  cell: TableCell & { readonly syntax: CellSyntax },
  entered: string,
): Result<string, string> {
  const { text, conflict } = normalizeCell(index, cell, entered);
  if (text === '') return fail(`Enter ${cell.syntax.expected}.`);
  if (conflict !== undefined) return fail(`${quoteValue(text)} has ${conflict}.`);
  if (!cell.syntax.test(text)) return fail(`${quoteValue(text)} is not ${cell.syntax.expected}.`);
  const schema = index.catalog.get(index.get(cell.elementId)?.type ?? '')?.fields[cell.field];
  const isStorable = schema?.safeParse(cell.entry === undefined ? text : [text]).success === true;
  return isStorable ? succeed(text) : fail(`${quoteValue(text)} is too long.`);
}

/** Puts texts into the fields behind their cells. Names derived from the old texts follow, as in the inspector. */
function writeCells(catalog: ElementCatalog, design: Design, values: Iterable<readonly [TableCell, string]>): Design {
  const [index, patched] = [indexDesign(design, catalog), new Map<ElementId, ElementBase>()];
  for (const [{ elementId, field, entry }, text] of values) {
    const element = patched.get(elementId) ?? index.get(elementId);
    if (!element) continue;
    const old = fieldValue(element, field);
    const value = Array.isArray(old) ? old.with(entry ?? 0, text) : text;
    const fields = { [field]: value, ...nameAfterFieldChange(element, field, value) };
    for (const version of versionsAfterPatch(index, elementId, fields, patched)) patched.set(version.id, version);
  }
  return putElements(design, [...patched.values()]);
}
