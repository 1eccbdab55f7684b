import { CircleAlert, CircleCheck, TriangleAlert } from 'lucide-react';
import { isOutage } from '#core/resilience/serviceStatus.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { select } from '../../state/store.ts';
import { STATUS_TONES } from '../../ui/statusTones.ts';
import { serviceStates } from './serviceStates.ts';
import { MAX_LISTED } from '#core/rules/formatNames.ts';

/** The state of each service after the last event, worst first. A click selects the service. */
export function ServiceStateList({ groups }: Pick<Analysis, 'groups'>) {
  const states = serviceStates(groups);
  if (states.length === 0) return null;
  const rest = states.slice(MAX_LISTED);
  const down = rest.filter(({ status }) => isOutage(status)).length;
  return (
    <ul aria-label="State of the services" className="flex flex-wrap items-center gap-1.5 text-sm">
      {states.slice(0, MAX_LISTED).map(({ id, name, status, label }) => {
        const Icon = isOutage(status) ? CircleAlert : status === 'degraded' ? TriangleAlert : CircleCheck;
        return (
          <li key={id} className="max-w-full">
            <button
              type="button"
              className={`flex min-h-6 max-w-full items-center gap-1 rounded-md px-2 text-left hover:underline pointer-coarse:min-h-11 ${STATUS_TONES[status]}`}
              onClick={() => select([id])}
            >
              <Icon aria-hidden="true" size={14} className="shrink-0" />
              <span className="min-w-0 wrap-anywhere">
                <bdi className="font-semibold">{name}</bdi>: {label}
              </span>
            </button>
          </li>
        );
      })}
      {rest.length > 0 && (
        <li className="text-muted">
          and {rest.length} more, {down === 0 ? 'none' : down} of them down
        </li>
      )}
    </ul>
  );
}
