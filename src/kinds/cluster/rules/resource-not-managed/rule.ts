import { isA } from '#core/model/element.ts';
import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { reportUnsafeOptions, switched, type UnsafeOption } from '#core/rules/unsafeOptions.ts';
import { Cluster } from '../../model/elements.ts';
import { isReactor } from '../../model/managers.ts';
import { hasMeta, pacemakerOf } from '../pacemakerOf.ts';

const ID = 'cluster/resource-not-managed';
const UNMANAGED = 'Pacemaker neither starts it nor fails it over.';
const META: readonly UnsafeOption[] = [
  [/^target-role=stopped$/i, 'Pacemaker keeps it stopped.'],
  [switched('is-managed', 'off'), UNMANAGED],
  [switched('maintenance', 'on'), UNMANAGED],
];
const PROPERTIES: readonly UnsafeOption[] = [[switched('stop-all-resources', 'on'), 'Pacemaker runs no resource.']];

export const rule = defineFileRule({
  id: ID,
  title: 'Resource is stopped or unmanaged',
  severity: 'warning',
  remedy:
    'Remove the meta attribute or property. For imported files, start or manage the resource, or end maintenance mode, and import them again.',
  sources: [{ title: 'Pacemaker Explained, Resource Meta-Attributes' }],
  checkTyped(element, context) {
    if (isA(Cluster, element))
      return isReactor(element) ? [] : reportUnsafeOptions(element, 'extraProperties', PROPERTIES);
    if (!hasMeta(element)) return [];
    const cluster = pacemakerOf(element, context);
    // The import records the mistakes of all resources on their cluster. Imported options have a line of their own, or that of the element.
    const origin = element.imported;
    const isRecorded = cluster?.imported?.mistakes?.some(
      ({ ruleId, file, line }) =>
        ruleId === ID &&
        (origin?.fields?.['metaOptions'] !== undefined || (file === origin?.file && line === origin.line)),
    );
    return cluster && !isRecorded ? reportUnsafeOptions(element, 'metaOptions', META) : [];
  },
});
