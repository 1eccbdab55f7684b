/** The separators in generated names: "r0 on alice", "alice over Switch A", "r0/0". */
const BETWEEN = /( on | over |\/(?=\d+$))/;
/** Matches an identifier that is derived from a hostname: "fence_alice", "power_alice_2". */
const DERIVED_IDENTIFIER = /^([a-z]+_)(.+?)((?:_\d+)?)$/;

/** Maps old texts to their replacements. */
export type RenameMap = ReadonlyMap<string, string>;

/**
 * Updates a generated name, such as "r0 on alice" or "fence_alice", after the elements in it were renamed. A name that the user
 * chose, such as "Spare of alice", is kept. `machineNames` holds the replacements for identifiers.
 */
export function derivedName(name: string, renamed: RenameMap, machineNames: RenameMap = renamed): string {
  const parts = renamed.has(name) ? [name] : name.split(BETWEEN);
  return parts.map((part) => renamed.get(part) ?? machineNameAfter(part, machineNames)).join('');
}

function machineNameAfter(name: string, renamed: RenameMap): string {
  const [, front = '', middle = '', count = ''] = DERIVED_IDENTIFIER.exec(name) ?? [];
  if (middle === '') return name;
  const old = renamed.has(middle) ? middle : [...renamed.keys()].find((text) => hostNameToIdentifier(text) === middle);
  return old === undefined ? name : `${front}${hostNameToIdentifier(renamed.get(old) ?? old)}${count}`;
}

/** Reduces a hostname to the characters allowed in an identifier: letters, digits, `_` and `-`. */
export function hostNameToIdentifier(hostName: string): string {
  return hostName.replaceAll(/[^A-Za-z0-9_-]/g, '_');
}
