import { patchElement } from '#core/edits/edit.ts';
import { waiverKey, type Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { engine } from '#engine/engine.ts';
import { MARK } from '../import/plantedSecrets.ts';
import { variants } from '../variants/index.ts';

/** A design in which one field holds a secret. */
export interface TypedField {
  readonly title: string;
  readonly field: string;
  /** True for a list of names and values. */
  readonly isOptionList: boolean;
  make(): { readonly design: Design; readonly before: Design; readonly element: ElementBase };
}

export const SECRET = `${MARK}typed`;

const OPTIONS = [
  { name: 'password', value: SECRET },
  { name: 'url', value: `https://app:${SECRET}@db.example.org/x` },
];

/** Each free-text field of each element type, as the field definitions list them, with each form of a secret. */
export function typedFields(): readonly TypedField[] {
  return [...engine.catalog.values()].flatMap(({ type, fields }) =>
    [...Object.entries(fields), ['note'], ['name']].flatMap(([field, schema]) => {
      const shape = schema ? fieldShape(schema) : { kind: 'text' };
      const isOptionList = shape.kind === 'rows' && 'value' in shape.columns;
      return valuesFor(shape).map(([form, valueFor]) => ({
        title: `${type}.${field}: ${form}`,
        field,
        isOptionList,
        make: () => {
          const { design, element } = exampleOf(type);
          return { before: design, element, design: patchElement(design, element.id, { [field]: valueFor(design) }) };
        },
      }));
    }),
  );
}

function valuesFor(shape): readonly (readonly [string, (design: Design) => unknown])[] {
  const text = `password=${SECRET}`;
  if (shape.kind === 'text') return [['setting', () => text]];
  if (shape.kind === 'text list') return [['entry', () => [text]]];
  if (shape.kind !== 'rows') return [];
  const columns = Object.entries(shape.columns).map(([key, schema]) => [key, fieldShape(schema)] as const);
  const rowIn = (design: Design): object =>
    Object.fromEntries(
      columns.flatMap(([key, column]) => {
        if (column.kind === 'reference') return [[key, targetIn(design, column.spec)]];
        return column.kind === 'choice' ? [[key, column.options[0]]] : column.kind === 'text' ? [[key, text]] : [];
      }),
    );
  if ('value' in shape.columns)
    return OPTIONS.map((option) => [option.name, (design) => [{ ...rowIn(design), ...option }]]);
  return columns.some(([, { kind }]) => kind === 'text') ? [['row', (design) => [rowIn(design)]]] : [];
}

function targetIn(design: Design, { to }): string | undefined {
  const types = to === 'storage' ? ['drbd-volume', 'disk'] : [to].flat();
  return Object.values(design.elements).findLast(({ type }) => types.includes(type))?.id;
}

const examples = new Map<string, { readonly design: Design; readonly element: ElementBase }>();
const unread = [...variants];

/** The types that no variant has. */
const SKETCHED = {
  box: { icon: 'none' },
  standby: { standbyId: 'server-bob', productionId: 'server-alice' },
  frame: {},
  arrow: { fromId: 'server-alice', toId: 'server-bob', direction: 'forward', line: 'solid' },
  subnet: { networkId: 'network-client', cidr: '198.51.100.0/24' },
};

function exampleOf(type: string): { readonly design: Design; readonly element: ElementBase } {
  if (type in SKETCHED) {
    const { design } = exampleOf('server');
    const element = { id: type, type, name: type, order: 100, ...SKETCHED[type] };
    return { design: { ...design, elements: { ...design.elements, [type]: element } }, element };
  }
  while (!examples.has(type)) {
    const design = unread.shift()?.design();
    if (!design) throw new Error(`No variant has an element of the type ${type}.`);
    for (const element of Object.values(design.elements))
      // Only an OCF agent takes parameters.
      if (!examples.has(element.type) && (element.type !== 'service' || 'agent' in element))
        examples.set(element.type, { design, element });
  }
  return examples.get(type)!;
}

/** The design as its file opens, with a waiver for each error. Undefined if the file format rules out the text. */
export function openedAndWaived(typed: Design): Design | undefined {
  const loaded = engine.load(printDesign(typed));
  if (!loaded.ok) return undefined;
  const waivers = engine
    .analyze(loaded.value)
    .findings.filter(isBlocking)
    .map(({ ruleId, elementId }) => [waiverKey(ruleId, elementId), { ruleId, elementId, reason: 'Checked' }]);
  return { ...loaded.value, waivers: { ...loaded.value.waivers, ...Object.fromEntries(waivers) } };
}
