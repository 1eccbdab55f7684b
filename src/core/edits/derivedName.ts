/** What the program puts between the names that it makes a name of: "r0 on alice", "alice over Switch A", "r0/0". */
const BETWEEN = /( on | over |\/(?=\d+$))/;
/** A name for machines, which is made of a host name: "fence_alice", "power_alice_2". */
const FOR_MACHINES = /^([a-z]+_)(.+?)((?:_\d+)?)$/;

/** Old texts and what they have become. */
export type Renamed = ReadonlyMap<string, string>;

/**
 * The name of something that the program called after others, now that these are called otherwise: "r0 on alice",
 * "fence_alice". A name that a person chose, such as "Spare of alice", stays. `machineNames` are for names for machines.
 */
export function derivedName(name: string, renamed: Renamed, machineNames: Renamed = renamed): string {
  const parts = renamed.has(name) ? [name] : name.split(BETWEEN);
  return parts.map((part) => renamed.get(part) ?? machineNameAfter(part, machineNames)).join('');
}

function machineNameAfter(name: string, renamed: Renamed): string {
  const [, front = '', middle = '', count = ''] = FOR_MACHINES.exec(name) ?? [];
  const old = [...renamed.keys()].find((text) => text !== '' && machineName(text) === middle);
  return old === undefined ? name : `${front}${machineName(renamed.get(old) ?? old)}${count}`;
}

/** A host name as part of a name for machines: letters, digits, `_` and `-`. */
export function machineName(hostName: string): string {
  return hostName.replaceAll(/[^A-Za-z0-9_-]/g, '_');
}
