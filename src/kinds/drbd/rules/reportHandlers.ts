import { isA, type ElementBase } from '#core/model/element.ts';
import type { Violation } from '#core/rules/rule.ts';
import { reportUnsafeOptions, type UnsafeOption } from '#core/rules/unsafeOptions.ts';
import { Resource } from '../model/elements.ts';

/** Reports the extra options that replace the generated handlers of a resource with a fencing policy. */
export function reportHandlers(
  element: ElementBase,
  tableOf: (resource: Resource) => readonly UnsafeOption[],
): readonly Violation[] {
  if (!isA(Resource, element) || element.fencing === 'dont-care' || !element.extraOptions) return [];
  return reportUnsafeOptions(element, 'extraOptions', tableOf(element));
}
