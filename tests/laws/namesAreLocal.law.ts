import { sideBySide } from '../support/sideBySide.ts';
import { findingsMatching } from './designFacts.ts';
import type { Law } from './laws.ts';

/** The exceptions: rules for values that hosts without shared storage or a shared cluster still see. */
const SEEN_BY_ALL: Readonly<Record<string, RegExp>> = {
  'Addresses, subnets and hostnames are routed and resolved across the network.':
    /address-|subnet-duplicate|host-name-|bmc-used|plug-used/,
  'WWIDs, WWPNs and iSCSI names are unique worldwide by definition.':
    /wwid-duplicate|san\/port-duplicate|(?:target|initiator)-name-duplicate/,
  'A quorum server, GFS2 and pcs tell clusters apart by name.': /cluster-name-duplicate/,
  'An operator confirms the overwriting of a DRBD volume by its resource name, for all hosts of a bundle.':
    /resource-name-duplicate/,
};

const findingsOf = findingsMatching(/duplicate|taken|twice|-two-|share-|differ/);

/** A design beside a copy of itself has no finding that involves both, because no host sees the names of both. */
export const law: Law = (design) => {
  const isCopy = (id: string): boolean => id.endsWith('-copy0');
  // The ids of an input that is already such a pair would collide.
  if (Object.keys(design.elements).some(isCopy)) return [];
  const ruleIds = findingsOf(sideBySide([design, design], false))
    .filter(({ elementId, related }) => related.some((id) => isCopy(id) !== isCopy(elementId)))
    .map(({ ruleId }) => ruleId)
    .filter((ruleId) => !Object.values(SEEN_BY_ALL).some((pattern) => pattern.test(ruleId)));
  return [...new Set(ruleIds)].map((ruleId) => `${ruleId} reports a name that no host sees twice.`);
};
