import { patchElement } from '../edits/edit.ts';
import type { ElementBase } from '../model/element.ts';
import { fieldValue } from '../model/fieldValue.ts';
import type { Option } from '../model/optionList.ts';
import type { Violation } from './rule.ts';

/** A pattern for the harmful forms of an option, as `name=value` or a single word, and their effect as a sentence. */
export type UnsafeOption = readonly [pattern: RegExp, effect: string];

/** Reports each option in a list field that the table has, and offers to remove it. */
export function reportUnsafeOptions<T extends ElementBase>(
  owner: T,
  field: keyof T & string,
  table: readonly UnsafeOption[],
): readonly Violation[] {
  return optionsOf(owner, field).flatMap((option) => {
    const text = textOf(option);
    const [, effect] = table.find(([pattern]) => pattern.test(text)) ?? [];
    if (effect === undefined) return [];
    const origin = owner.imported?.fields?.[field];
    return {
      message: `${owner.name} sets ${text}. ${effect}`,
      field,
      ...(origin && { origin }),
      alternatives: [
        {
          label: `Remove ${text} from ${owner.name}`,
          edit: (design) => {
            const rest = optionsOf(design.elements[owner.id] ?? owner, field).filter((one) => textOf(one) !== text);
            return patchElement(design, owner.id, { [field]: rest });
          },
        },
      ],
    };
  });
}

/** The pattern of a Boolean option with the given value, in the notations of Pacemaker, Corosync and GlusterFS. */
export function switched(names: string, value: 'on' | 'off'): RegExp {
  return new RegExp(
    `^(?:${names})=(?:${value === 'on' ? 'true|yes|y|on|1|enable' : 'false|no|n|off|0|disable'})$`,
    'i',
  );
}

function optionsOf(owner: ElementBase, field: string): readonly (Option | string)[] {
  return (fieldValue(owner, field) ?? []) as readonly (Option | string)[];
}

function textOf(option: Option | string): string {
  return typeof option === 'string' ? option : `${option.name}=${option.value}`;
}
