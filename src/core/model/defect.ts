/**
 * The state in which elements start, as an imported status shows it. It applies only to the elements named:
 * - `starts-down`: the element has failed, until an event recovers it;
 * - `starts-unfenced`: the server has failed, and its cluster cannot fence it;
 * - `starts-disconnected`: the first element has no connection to the others;
 * - `starts-inconsistent`, `starts-outdated`: the replica or brick lacks data, and does not catch up;
 * - `starts-split`: the replicas or bricks each have writes that the others lack;
 * - `starts-blocked`: the replica cannot be used, or the partition of the server has no quorum.
 */
const STATES = [
  'starts-down',
  'starts-unfenced',
  'starts-disconnected',
  'starts-inconsistent',
  'starts-outdated',
  'starts-split',
  'starts-blocked',
] as const;

/**
 * What a rule's finding means for an element and for everything in it or on it:
 * - `prevents-start`: the cluster, storage, remote copy, mount, service or address does not start;
 * - `prevents-failover`: it runs only on its preferred server;
 * - `loses-clients`: clients reach it only on its preferred server;
 * - `prevents-fencing`: the fence device cannot fence, or the server cannot be fenced;
 * - `fakes-fencing`: it reports success without stopping its target, so no further fencing level is tried;
 * - `corrupts-data`: the data is corrupted even without a failure;
 * - `risks-data`: a failure corrupts the data or loses an unknown amount of it;
 * - `risks-split-brain`: a server that is cut off goes on writing, and nothing keeps an outdated copy from taking over;
 * - `strands-data`: the data stays on the preferred server, which implies `prevents-failover` and `risks-data`.
 */
export const EFFECTS = [
  'prevents-start',
  'prevents-failover',
  'loses-clients',
  'prevents-fencing',
  'fakes-fencing',
  'corrupts-data',
  'risks-data',
  'risks-split-brain',
  'strands-data',
  ...STATES,
] as const;
export type Effect = (typeof EFFECTS)[number];

export function isStartingState(type: Effect): boolean {
  return STATES.some((state) => state === type);
}

/** An effect, and the elements that suffer it. */
export interface AppliedEffect {
  readonly type: Effect;
  readonly elementIds: readonly string[];
}

/** A finding that bears on the simulation and the analysis: an error, or any finding with an effect. */
export interface Defect {
  readonly ruleId: string;
  readonly elementId: string;
  readonly message: string;
  /** Absent if its rule declares no effect. */
  readonly effect?: AppliedEffect;
  /** The author's reason for a waiver. */
  readonly waived?: string;
}

export const NO_DEFECTS: readonly Defect[] = [];

/** For each effect, the elements that suffer it, with the message of the finding. */
export type Effects = Readonly<Record<Effect, ReadonlyMap<string, string>>>;

export function collectEffects(entriesOf: (type: Effect) => Iterable<readonly [string, string]>): Effects {
  return Object.fromEntries(EFFECTS.map((type) => [type, new Map(entriesOf(type))] as const)) as unknown as Effects;
}

export const NO_EFFECTS: Effects = collectEffects(() => []);

/** The key of two elements under `starts-disconnected`. */
export function connectionKey(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

export function startsDisconnected(effects: Effects, a: string, b: string): boolean {
  const cut = effects['starts-disconnected'];
  return cut.size > 0 && cut.has(connectionKey(a, b));
}

const CONSEQUENCES: Readonly<Partial<Record<Effect, string>>> = {
  'prevents-start': 'What it affects does not start.',
  'prevents-failover': 'What it affects does not fail over.',
  'loses-clients': 'After a failover, clients cannot reach it.',
  'prevents-fencing': 'Fencing fails.',
  'fakes-fencing': 'Fencing with this device does not stop the node.',
  'corrupts-data': 'The data is corrupted.',
  'risks-data': 'A failure can lose an unknown amount of data.',
  'risks-split-brain': 'A server that is cut off can cause a split brain.',
  'strands-data': 'No other server has the data, so there is no failover.',
};

/** The most defects that a text names. JSON lists all. */
const MAX_NAMED = 10;

/** A sentence for each defect, which stands before the results. Those with an effect come first. */
export function describeDefects(defects: readonly Defect[], most = MAX_NAMED): readonly string[] {
  const sentences = defects
    .toSorted((a, b) => Number(!a.effect) - Number(!b.effect))
    .map(({ ruleId, message, effect }) => {
      const consequence = effect
        ? (CONSEQUENCES[effect.type] ?? 'The simulation starts with this fault.')
        : 'The results may not hold until this error is fixed.';
      return `${message} ${consequence} (${ruleId})`;
    });
  const more = sentences.length - most;
  return more > 1 ? [...sentences.slice(0, most), `The findings list ${more} more.`] : sentences;
}
