import { hasPlaceholder } from '../../src/core/model/unknownFields.ts';
import { Service } from '../../src/kinds/common/index.ts';
import { allOf, findingsMatching, variantFor } from './designFacts.ts';
import type { Law } from './laws.ts';
import { typedValues } from './typedValues.ts';

const findingsOf = findingsMatching(
  /option|managed|propert|parameter|handler|read-only|open-to-all|allow-entry|in-the-clear|locks|mount-/,
);

/**
 * A typed value that defeats fencing, failover, writing or access control gets an error or a warning that names it.
 *
 * Exception: a read-only mount in an imported design whose files do not show that a service has its data there.
 */
export const law: Law = (design) => {
  const value = variantFor(design, typedValues(design));
  const isDataUnknown = allOf(design, Service).some((one) => hasPlaceholder(one, 'dataPath'));
  if (!value || (value.word === 'read-only' && isDataUnknown)) return [];
  const isNamed = findingsOf({ ...value.apply(), profile: 'production' }).some(
    ({ severity, message }) => severity !== 'info' && message.includes(value.word),
  );
  return isNamed ? [] : [`No finding names "${value.word}" of ${value.elementId}.`];
};
