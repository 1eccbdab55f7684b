import type { ElementId } from '#core/model/element.ts';
import type { TemplateView } from '../template.ts';

// No view has the name of a preset, so `render --view storage` means the same for every example.
// Captions name no servers, because they would not follow a rename.

export const NETWORKS: TemplateView = {
  name: 'Networks',
  caption: 'The networks, and the address of each server on them.',
  preset: 'network',
};

export const SERVICES: TemplateView = {
  name: 'Service placement',
  caption: 'Where each service runs, and which servers can take it over.',
  preset: 'services',
};

export const SUMMARY: TemplateView = {
  name: 'Summary',
  caption: 'The servers and what they run, without their storage.',
  preset: 'overview',
};

/** The first view after the failure of an element. */
export function failureOf(elementId: ElementId, caption: string, name = 'Server failure'): TemplateView {
  return { name, caption, scenario: [{ type: 'fail', elementId }] };
}
