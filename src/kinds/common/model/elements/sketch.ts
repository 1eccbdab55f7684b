import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { MAX_NOTE_LENGTH } from '#core/model/nameLength.ts';
import { drawnRef, ref } from '#core/model/reference.ts';
import { colorSchema } from '#core/model/viewSchema.ts';
import { z } from '#core/schema.ts';
import { dependencyLabelsField, dependencyRefs } from './fieldSchemas.ts';
import { subnetFormat } from '../values/addressFormats.ts';
import { procurementField } from './procurement.ts';

/** The icons that a box can have, with their labels. */
export const BOX_ICONS = {
  users: 'Users',
  internet: 'Internet',
  firewall: 'Firewall',
  router: 'Router',
  cloud: 'Cloud',
  backup: 'Backup',
  database: 'Database',
  storage: 'Storage',
  none: 'None',
} as const;
export type BoxIcon = keyof typeof BOX_ICONS;

export const Box = defineElement(
  'box',
  {
    label: 'Box',
    summary: 'Anything that Quorate does not configure, such as users, a firewall or a managed database.',
    parents: ['siteId'],
    canFail: true,
    isDescriptive: true,
    box: ({ icon }) => ({ form: 'leaf', icon: `box-${icon}` }),
  },
  {
    description: field(z.string().max(MAX_NOTE_LENGTH).optional(), {
      label: 'Description',
      help: 'Drawn below the name.',
      editor: 'lines',
    }),
    icon: field(z.enum(Object.keys(BOX_ICONS) as [BoxIcon, ...BoxIcon[]]), {
      label: 'Icon',
      options: BOX_ICONS,
      editor: 'appearance',
    }),
    color: colorField(),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    address: field(z.string().max(300).optional(), {
      label: 'Address',
      help: 'Its subnet, IP address or hostname, if it mounts an export or a GlusterFS volume, or depends on a database or directory.',
      format: subnetFormat,
    }),
    callsIds: field(dependencyRefs(), { label: 'Depends on', help: 'It works only while all of these work.' }),
    callLabels: dependencyLabelsField(),
    availabilityPercent: field(z.number().gt(0).max(100).optional(), {
      label: 'Stated availability',
      help: 'For example, the figure in a service level agreement. Without one, its own failures are not counted.',
      unit: '%',
      fact: true,
    }),
    procurement: procurementField(),
  },
);
export type Box = ElementOf<typeof Box>;

export const Frame = defineElement(
  'frame',
  {
    label: 'Frame',
    summary: 'Names a group of elements in the diagram. Unlike a site, it cannot fail.',
    parents: ['siteId'],
    isShared: true,
    isDescriptive: true,
    isNameOptional: true,
    box: { form: 'container' },
  },
  {
    color: colorField(),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
  },
);
export type Frame = ElementOf<typeof Frame>;

// Shared, so that an arrow between two clusters does not join their independent groups. Its name is its label.
export const Arrow = defineElement(
  'arrow',
  {
    label: 'Arrow',
    summary: 'A line between any two elements. It is only drawn, and is not a dependency.',
    isShared: true,
    isDescriptive: true,
    isNameOptional: true,
  },
  {
    fromId: field(drawnRef(), { label: 'From', exceptIn: 'toId' }),
    toId: field(drawnRef(), { label: 'To', exceptIn: 'fromId' }),
    direction: field(z.enum(['forward', 'both', 'none']), {
      label: 'Direction',
      options: { forward: 'One way', both: 'Both ways', none: 'No arrowhead' },
    }),
    line: field(z.enum(['solid', 'dashed', 'dotted', 'bold']), {
      label: 'Line style',
      options: { solid: 'Solid', dashed: 'Dashed', dotted: 'Dotted', bold: 'Bold' },
    }),
    color: colorField(),
  },
);
export type Arrow = ElementOf<typeof Arrow>;

function colorField(): z.ZodOptional<z.ZodString> {
  return field(colorSchema().optional(), { label: 'Color', editor: 'appearance' });
}
