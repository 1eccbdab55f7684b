import { Fragment, useRef } from 'react';
import type { ServiceResilience, SingleFailure } from '#core/resilience/report.ts';
import { STATUS_LABELS } from '#core/resilience/serviceStatus.ts';
import { formatCutSet, formatOutcome, type NameOf } from '#formats/resilience/figures.ts';
import { Button } from '../../ui/Button.tsx';
import { STATUS_TONES } from '../../ui/statusTones.ts';
import { Gap, useVisibleRows } from '../../ui/useVisibleRows.tsx';
import { VirtualRows } from '../../ui/VirtualRows.tsx';
import type { Scenario } from './ScenarioPlayer.tsx';

const MAX_COLUMNS = 12;
const FULL_UP_TO = 100;

interface Props {
  readonly service: ServiceResilience;
  readonly nameOf: NameOf;
  readonly onPlay: (scenario: Scenario) => void;
}

/** The status of a cluster's services after each single failure. Clicking a cell plays its scenario. */
export function FailureMatrix({
  services,
  service,
  nameOf,
  onPlay,
}: Props & { readonly services: readonly ServiceResilience[] }) {
  const own = services.filter(({ group }) => group === service.group);
  const columns =
    own.length <= MAX_COLUMNS ? own : [service, ...own.filter((other) => other !== service)].slice(0, MAX_COLUMNS);
  const scroller = useRef<HTMLDivElement>(null);
  const { rows, gapBelow, measure } = useVisibleRows(scroller, service.failures.length, FULL_UP_TO);
  return (
    <>
      <h2>Effect of each single failure</h2>
      {own.length > columns.length && (
        <p className="text-xs text-muted">{`${columns.length} of ${own.length} services, starting with the selected one.`}</p>
      )}
      <div ref={scroller} className={measure ? 'max-h-[60vh] overflow-auto' : 'overflow-x-auto'}>
        <table aria-label="Failure matrix" aria-rowcount={service.failures.length + 1} className="text-xs">
          <thead className="sticky top-0 bg-surface">
            <tr aria-rowindex={1}>
              <th scope="col">Failure</th>
              {columns.map(({ id, name }) => (
                <th key={id} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ index: row, gap }) => {
              const { elementId } = service.failures[row] as SingleFailure;
              return (
                <Fragment key={elementId}>
                  <Gap height={gap} />
                  <tr ref={measure} data-index={row} aria-rowindex={row + 2}>
                    <th scope="row">{nameOf(elementId)}</th>
                    {columns.map(({ id, name, failures }) => {
                      const failure = failures[row];
                      return (
                        <td key={id} className="pr-1!">
                          {failure && (
                            <button
                              type="button"
                              aria-label={`${name} if ${nameOf(elementId)} fails: ${formatOutcome(failure)}`}
                              className={`min-h-6 w-full rounded px-1.5 text-left hover:underline ${STATUS_TONES[failure.status]}`}
                              onClick={() => onPlay({ serviceId: id, elementIds: [elementId] })}
                            >
                              {formatOutcome(failure)}
                            </button>
                          )}
                        </td>
                      );
                    })}
                  </tr>
                </Fragment>
              );
            })}
            <Gap height={gapBelow} />
          </tbody>
        </table>
      </div>
    </>
  );
}

/** The combinations of several failures that take a service down. */
export function CutSetList({ service, nameOf, onPlay }: Props) {
  const cutSets = service.scenarios.filter(({ elementIds }) => elementIds.length > 1);
  return (
    <>
      <h2>{`Combinations that take ${service.name} down`}</h2>
      {cutSets.length === 0 && <p>None was found.</p>}
      <VirtualRows keys={cutSets.map(({ elementIds }) => elementIds.join(' '))} rowHeight={26} fullUpTo={FULL_UP_TO}>
        {(at) => {
          const cutSet = cutSets[at];
          return (
            cutSet && (
              <div className="flex items-center gap-2 py-px">
                <Button
                  look="word"
                  size="small"
                  className="text-left"
                  onClick={() => onPlay({ serviceId: service.id, elementIds: cutSet.elementIds })}
                >
                  {formatCutSet(cutSet, nameOf)}
                </Button>
                <span className={`shrink-0 rounded px-1.5 text-xs ${STATUS_TONES[cutSet.status]}`}>
                  {STATUS_LABELS[cutSet.status]}
                </span>
              </div>
            )
          );
        }}
      </VirtualRows>
    </>
  );
}
