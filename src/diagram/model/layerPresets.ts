/** The preset views with their labels. All of them show servers and replication, and all but the overview show disks. */
export const LAYER_PRESETS = {
  everything: { title: 'Everything', about: '' },
  overview: { title: 'Overview', about: 'servers as compact boxes' },
  storage: { title: 'Storage', about: 'data locations and mounts' },
  replication: { title: 'Replication', about: 'replicas and roles' },
  services: { title: 'Services and dependencies', about: '' },
  network: { title: 'Network', about: 'networks and addresses' },
  power: { title: 'Locations, power and fencing', about: '' },
} as const;

/** While this layer is hidden, the cards of the workbench style are compact. */
export const DETAILS_LAYER = 'details';

export type LayerPreset = keyof typeof LAYER_PRESETS;

/** The names of the preset views, in menu order. */
export const PRESET_NAMES = Object.keys(LAYER_PRESETS) as [LayerPreset, ...LayerPreset[]];

/** The label of a preset view in a list: "Network: who talks where". */
export function describePreset(view: LayerPreset): string {
  const { title, about } = LAYER_PRESETS[view];
  return about === '' ? title : `${title}: ${about}`;
}

/** The fields of a diagram layer that are needed here. */
interface Layer {
  readonly id: string;
  readonly views: readonly LayerPreset[];
}

/** The layers that a preset view hides. */
export function layersHiddenIn(view: LayerPreset, layers: readonly Layer[]): readonly string[] {
  return layers.filter(({ views }) => view !== 'everything' && !views.includes(view)).map(({ id }) => id);
}

/** The preset view that hides exactly these layers. Undefined for a custom selection. */
export function presetForHiddenLayers(hidden: readonly string[], layers: readonly Layer[]): LayerPreset | undefined {
  const known = new Set(layers.map(({ id }) => id));
  const wanted = sorted(hidden.filter((id) => known.has(id)));
  return PRESET_NAMES.find((view) => sorted(layersHiddenIn(view, layers)) === wanted);
}

function sorted(ids: readonly string[]): string {
  return [...new Set(ids)].sort().join(' ');
}
