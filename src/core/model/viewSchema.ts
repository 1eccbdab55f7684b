import { z } from '../schema.ts';
import { ICON_LABELS, type IconName } from './appearance.ts';
import { MAX_COORDINATE, PAGE_WIDTHS, type Design } from './design.ts';
import type { Grid } from './grid.ts';
import type { LoadProblem } from './integrity.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from './nameLength.ts';
import { ELEMENT_ID } from './reference.ts';
import {
  MAX_CAPTION_LENGTH,
  MAX_SCENARIO_LENGTH,
  MAX_VIEW_NAME_LENGTH,
  MAX_VIEWS,
  viewName,
  viewsOf,
  whyNotViewName,
} from './views.ts';

const id = z.string().regex(ELEMENT_ID);
const name = z.string().max(MAX_VIEW_NAME_LENGTH);
const coordinate = z.int().min(-MAX_COORDINATE).max(MAX_COORDINATE);
const position = z.strictObject({
  x: coordinate,
  y: coordinate,
  row: z.int().min(0).max(MAX_COORDINATE).exactOptional(),
  keepsRow: z.boolean().exactOptional(),
});

const event = z.discriminatedUnion('type', [
  z.strictObject({ type: z.enum(['fail', 'recover']), elementId: id }),
  z.strictObject({ type: z.enum(['isolate', 'reconnect']), elementId: id, fromId: id.exactOptional() }),
  z.strictObject({ type: z.literal('take-over'), elementId: id }),
  z.strictObject({ type: z.literal('promote'), elementId: id, serverId: id }),
]);

const placedId = z.string().regex(/^[a-z][a-z0-9-]{0,79}(?:~note)?$/);

const grid: z.ZodType<Grid> = z.union(
  [placedId, z.strictObject({ direction: z.enum(['row', 'column']), items: z.array(z.lazy(() => grid)) })],
  'Expected an element id, or an object with a direction (row or column) and items',
);

const MAX_GRID_DEPTH = 200;

/** The depth is checked first and without recursion, because a deep grid would overflow the stack. */
const limitedGrid = z.preprocess((value, context) => {
  let level = [value];
  for (let depth = 0; depth < MAX_GRID_DEPTH && level.length > 0; depth += 1) {
    level = level.flatMap((one) => (typeof one === 'object' && one !== null && 'items' in one ? one.items : []));
  }
  if (level.length > 0)
    context.addIssue({ code: 'custom', message: `Maximum is ${MAX_GRID_DEPTH} nested rows and columns` });
  return value;
}, grid);

export const colorSchema = (): z.ZodString => z.string().regex(/^#[0-9a-f]{6}$/, 'Expected a color such as #2f68b8.');

export const appearancesSchema = z.record(
  z.string().regex(/^[a-z][a-z0-9-]{0,79}(?:~[a-z0-9~-]{1,300})?$/),
  z.strictObject({
    label: z.string().max(MAX_NAME_LENGTH).exactOptional(),
    color: colorSchema().exactOptional(),
    icon: z.enum(Object.keys(ICON_LABELS) as [IconName, ...IconName[]]).exactOptional(),
    hidden: z.boolean().exactOptional(),
    labelAt: z.number().min(0).max(1).exactOptional(),
    callout: z.boolean().exactOptional(),
    text: z.string().max(MAX_NOTE_LENGTH).exactOptional(),
  }),
);

const layers = z.array(z.string().max(80)).max(200);

const fields = {
  name: name.exactOptional(),
  caption: z.string().max(MAX_CAPTION_LENGTH).exactOptional(),
  style: z.enum(['workbench', 'docs']).exactOptional(),
  graphviz: z.boolean().exactOptional(),
  selection: z.array(id).exactOptional(),
  scenario: z.array(event).max(MAX_SCENARIO_LENGTH).exactOptional(),
  deleted: z.record(id, z.string().max(MAX_NAME_LENGTH)).exactOptional(),
  hiddenLayers: layers,
  shownLayers: layers.exactOptional(),
  direction: z.enum(['LR', 'TB']),
  autoDirection: z.boolean().exactOptional(),
  titles: z.enum(['names', 'roles']),
  lines: z.enum(['curved', 'straight', 'angular']).exactOptional(),
  frames: z.enum(['filled', 'outlined']).exactOptional(),
  clients: z.enum(['collapsed', 'separate']).exactOptional(),
  workbenchDirection: z.enum(['LR', 'TB']).exactOptional(),
  pageWidth: z.number().min(PAGE_WIDTHS.least).max(PAGE_WIDTHS.most).exactOptional(),
  grid: limitedGrid.exactOptional(),
  positions: z.record(id, position).exactOptional(),
  memberLayouts: z.record(id, z.enum(['row', 'column'])).exactOptional(),
  appearance: appearancesSchema.exactOptional(),
};

export const firstViewSchema = z.strictObject(fields);

/** Only the name is required, so that a view is short to write in a text editor. */
export const otherViewsSchema = z
  .array(
    z.strictObject({
      ...fields,
      name,
      hiddenLayers: layers.default([]),
      direction: fields.direction.default('TB'),
      titles: fields.titles.default('names'),
    }),
  )
  .max(MAX_VIEWS - 1);

/** Each view needs a name that gives it a file of its own. */
export function checkViewNames(design: Design): LoadProblem[] {
  return viewsOf(design).flatMap((view, at, all) => {
    const message = whyNotViewName(viewName(view), all.slice(0, at));
    return message === undefined ? [] : [{ place: at === 0 ? '/view/name' : `/views/${at - 1}/name`, message }];
  });
}
