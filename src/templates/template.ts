import type { View } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { LayerPreset } from '#diagram/model/layerPresets.ts';
import type { Builder } from './builder.ts';

/** A template as the start page lists it. */
export interface TemplateInfo {
  readonly id: string;
  /** The title. It also names the bundle's folder and the state folder on the hosts, so it must not change after a release. */
  readonly title: string;
  readonly summary: string;
}

/** A further view, with the values in which it differs from the first. */
export interface TemplateView extends Partial<View> {
  readonly name: string;
  /** It says what is shown, and no outcome, so that it stays true when the design is edited. */
  readonly caption: string;
  readonly preset?: LayerPreset;
}

/** A ready-made design to start from. */
export interface Template extends TemplateInfo {
  readonly view: Partial<View>;
  readonly views?: readonly TemplateView[];
  readonly waivers?: readonly { readonly ruleId: string; readonly elementId: ElementId; readonly reason: string }[];
  /** Fills an empty design. Ids are fixed, so that the same template always gives the same file. */
  build(builder: Builder): void;
}
