import type { BundleRefusal } from '../bundle/printBundle.ts';
import type { DesignIndex } from '../core/model/designIndex.ts';
import { incompleteElements, UNKNOWN_VALUE_RULE, unknownFields } from '../core/model/unknownFields.ts';
import { describeUnknown } from '../core/rules/describeUnknown.ts';

const MAX_LISTED = 5;

/** Asks for the values that an imported design still lacks. Placeholders must not reach a host unnoticed. */
export function missingValues(index: DesignIndex): BundleRefusal | undefined {
  const { design } = index;
  const elements = incompleteElements(index);
  const listed = [
    ...(design.imported?.targetOsUnknown ? ['the target OS'] : []),
    ...elements.slice(0, MAX_LISTED).map((element) => describeUnknown(element, unknownFields(element, design), index)),
    ...(elements.length > MAX_LISTED ? [`and ${elements.length - MAX_LISTED} more`] : []),
  ];
  if (listed.length === 0) return undefined;
  const remedy =
    elements.length > 0
      ? `Enter them, or waive ${UNKNOWN_VALUE_RULE} to accept a value.`
      : 'Select it, or import with --target-os.';
  return {
    message: `The bundle requires values that the imported files do not specify: ${listed.join('; ')}. ${remedy}`,
    elementId: elements[0]?.id,
  };
}
