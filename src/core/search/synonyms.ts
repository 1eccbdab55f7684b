interface Synonyms {
  /** A search for one of these also finds the others. A term that is in several rows uses the first. */
  readonly terms: readonly string[];
  /** Found by the terms, but not the other way around. */
  readonly alsoFinds?: readonly string[];
}

/** Lower case, and without characters that are special in a regular expression. */
const SYNONYMS: readonly Synonyms[] = [
  { terms: ['server', 'node', 'host'] },
  { terms: ['stonith', 'fencing', 'fence'] },
  { terms: ['vip', 'virtual ip', 'floating', 'ipaddr2'] },
  { terms: ['spof', 'single point of failure', 'single points of failure'] },
  { terms: ['hostname', 'host name', 'host-name'] },
  { terms: ['master', 'primary', 'promoted'] },
  { terms: ['slave', 'secondary', 'unpromoted'] },
  {
    terms: ['master/slave', 'master-slave', 'primary/secondary', 'active/passive', 'single-primary'],
    alsoFinds: ['primary', 'secondary'],
  },
  { terms: ['active/active', 'multi-master', 'dual-primary'] },
  { terms: ['splitbrain', 'split-brain', 'split brain'] },
  { terms: ['tiebreaker', 'tie-breaker', 'tie breaker'] },
  { terms: ['qdevice', 'qnetd', 'quorum device'] },
  { terms: ['mpio', 'multipath'] },
  // The Kolab documentation abbreviates GlusterFS like this. GFS2 is another filesystem, and matches as typed.
  { terms: ['gfs'], alsoFinds: ['glusterfs'] },
  { terms: ['graphviz', 'dot'] },
  { terms: ['drive', 'ssd', 'hdd', 'nvme'], alsoFinds: ['disk'] },
  { terms: ['mirror'], alsoFinds: ['drbd resource', 'replica'] },
  { terms: ['witness'], alsoFinds: ['quorum device', 'tiebreaker', 'arbiter'] },
  { terms: ['datacenter', 'datacentre'], alsoFinds: ['site'] },
  { terms: ['mysql', 'mariadb'], alsoFinds: ['database'] },
  { terms: ['ups', 'pdu'], alsoFinds: ['power feed'] },
  { terms: ['lvm'], alsoFinds: ['volume group', 'logical volume', 'thin pool'] },
  { terms: ['jbod'], alsoFinds: ['enclosure'] },
  { terms: ['picture', 'figure', 'image'], alsoFinds: ['diagram'] },
  { terms: ['kill', 'crash'], alsoFinds: ['failure'] },
];

const PATTERNS: ReadonlyMap<string, RegExp> = new Map(
  SYNONYMS.toReversed().flatMap(({ terms, alsoFinds = [] }) => {
    const pattern = new RegExp(`(?<![a-z])(?:${[...terms, ...alsoFinds].join('|')})`);
    return terms.map((term) => [term, pattern] as const);
  }),
);

/** True if a word of the text begins with a synonym of `word`, which may be a plural. Both are in lower case. */
export function hasSynonym(text: string, word: string): boolean {
  return (PATTERNS.get(word) ?? PATTERNS.get(word.replace(/s$/, '')))?.test(text) ?? false;
}
