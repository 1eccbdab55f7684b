const REGULAR_VERBS =
  `add align allow assign attach change clear colocate color configure connect convert correct create decrease
  delete detach disable duplicate enable encrypt enlarge export fix group grow increase insert join label limit link lower manage mount
  move number paste prevent probe raise reduce remove rename renumber reorder replace replicate require resize restrict reverse schedule show start store switch turn
  ungroup unmount use waive`.split(/\s+/);

const PAST_TENSE = new Map([
  ...REGULAR_VERBS.map((verb) => [verb, `${verb.replace(/e$/, '')}ed`] as const),
  ...Object.entries({
    apply: 'applied',
    cut: 'cut',
    format: 'formatted',
    give: 'gave',
    hide: 'hid',
    leave: 'left',
    make: 'made',
    map: 'mapped',
    put: 'put',
    reset: 'reset',
    set: 'set',
  }),
]);

/** The toast for an undo label: "Remove bob from Cluster 1" becomes "Removed bob from Cluster 1." */
export function toPastTense(label: string): string {
  const [verb = ''] = label.split(' ');
  const past = PAST_TENSE.get(verb.toLowerCase());
  if (past === undefined) return `Applied “${label}”.`;
  const rest = label
    .slice(verb.length)
    .replace(
      /(?<= and )(?:add|connect|delete|disable|enable|export|link|mount|move|remove|replicate|use)(?= )/g,
      (next) => PAST_TENSE.get(next) ?? next,
    );
  return `${past.charAt(0).toUpperCase()}${past.slice(1)}${rest}.`;
}
