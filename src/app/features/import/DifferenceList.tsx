import { describeDifference } from '#engine/findDifferences.ts';
import { SourceLineText } from '../../components/SourceLineText.tsx';
import type { ListedDifferences } from '../../state/jobs/listDifferences.ts';
import { ProblemList } from './ProblemList.tsx';

const MAX_SHOWN = 500;

/** Lists the differences between the open design and another design or configuration, as `quorate diff` does. */
export function DifferenceList({
  found: { differences, caveats, ignored },
  name,
}: {
  readonly found: ListedDifferences;
  readonly name: string;
}) {
  const { length } = differences;
  return (
    <>
      <p role="status" className="text-sm font-semibold">
        {length === 1 ? '1 difference' : `${length || 'No'} differences`} from the open design
        {length > MAX_SHOWN ? `, of which the first ${MAX_SHOWN} are listed` : ''}.
      </p>
      {length === 0 && ignored.length > 0 && <p className="text-sm">{ignored}</p>}
      {length > 0 && (
        <div role="region" aria-label="Difference list" tabIndex={0} className="max-h-72 overflow-y-auto">
          <ul aria-label="Differences" className="flex flex-col gap-1.5">
            {differences.slice(0, MAX_SHOWN).map((difference, at) => (
              <li key={at} className="rounded-md border border-line px-2.5 py-1.5 text-sm break-words">
                {describeDifference(difference, ['the open design', name])}
                {difference.origin && <SourceLineText origin={difference.origin} />}
              </li>
            ))}
          </ul>
        </div>
      )}
      {caveats.length > 0 && (
        <>
          <p className="text-sm">The result may be incomplete. These statements were not compared as written:</p>
          <ProblemList label="Not compared" problems={caveats.slice(0, MAX_SHOWN)} mild />
        </>
      )}
    </>
  );
}
