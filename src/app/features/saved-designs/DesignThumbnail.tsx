import { useCallback } from 'react';
import type { Design } from '#core/model/design.ts';
import { readInSteps, type Steps } from '#core/steps.ts';
import { startInSteps } from '#engine/analysis.ts';
import { engine } from '#engine/editorEngine.ts';
import { budgetFor, useSteps } from '../../state/useSteps.ts';
import { Arrow, Disk, Server } from '../../ui/schematic.tsx';
import { MACHINE_WIDTH, layoutThumbnail, type ThumbnailLayout, type ThumbnailMachine } from './layoutThumbnail.ts';

const HALF = MACHINE_WIDTH / 2;
const MARGIN = 10;
/** The minimum size matches a template's thumbnail, so that servers have the same scale in both. */
const LEAST = { width: 140, height: 70 };
const BLANK: ThumbnailLayout = { ...LEAST, machines: [], copies: [], uses: [] };

/** A thumbnail of a design in the style of the templates: its machines, their data, and which machines may write to the data. */
export function DesignThumbnail({ design }: { readonly design: Design }) {
  const start = useCallback(() => thumbnailOf(design), [design]);
  const { value, isBehind } = useSteps(start, budgetFor(design));
  const thumbnail = (!isBehind && value) || BLANK;
  const { machines, copies, uses } = thumbnail;
  const byId = new Map(machines.map((machine) => [machine.id, machine]));
  const diskPlaces = new Map(machines.flatMap(({ x, disks }) => disks.map(({ id, y }) => [id, { x: x + HALF, y }])));
  const [width, height] = [Math.max(thumbnail.width, LEAST.width), Math.max(thumbnail.height, LEAST.height)];
  const [left, top] = [(thumbnail.width - width) / 2 - MARGIN, (thumbnail.height - height) / 2 - MARGIN];
  return (
    <svg
      viewBox={`${left} ${top} ${width + 2 * MARGIN} ${height + 2 * MARGIN}`}
      aria-hidden="true"
      className="block aspect-video w-full"
    >
      {uses.map(({ fromId, toId }) => {
        const [from, to] = [byId.get(fromId), byId.get(toId)];
        return (
          from && to && <path key={`${fromId} ${toId}`} d={lineBetween(from, to)} className="stroke-line-strong" />
        );
      })}
      {machines.map(({ id, x, y, height: high, disks }) => (
        <g key={id}>
          <Server x={x} y={y} height={high} active={disks.some(({ state }) => state === 'writable')} />
          {disks.map((disk) => (
            <Disk key={disk.id} x={x + HALF} y={disk.y} state={disk.state} />
          ))}
        </g>
      ))}
      {copies.map(({ fromId, toId, both }) => {
        const [from, to] = [diskPlaces.get(fromId), diskPlaces.get(toId)];
        if (!from || !to || from.x === to.x) return null;
        const side = Math.sign(to.x - from.x) * (HALF - 2);
        return <Arrow key={`${fromId} ${toId}`} from={[from.x + side, from.y]} to={[to.x - side, to.y]} both={both} />;
      })}
    </svg>
  );
}

function* thumbnailOf(design: Design): Steps<ThumbnailLayout> {
  yield* startInSteps(engine.analyze(design));
  const diagram = engine.drawThumbnail(design);
  yield* readInSteps(diagram, 'name', 'status', 'boxes');
  return layoutThumbnail(diagram);
}

/** A line from the bottom of one box to the top of the other, or between their middles if they are side by side. */
function lineBetween(from: ThumbnailMachine, to: ThumbnailMachine): string {
  const isBelow = to.y >= from.y + from.height;
  const start = isBelow ? from.y + from.height : from.y + from.height / 2;
  return `M${from.x + HALF} ${start}L${to.x + HALF} ${isBelow ? to.y : to.y + to.height / 2}`;
}
