import { Button } from '../../ui/Button.tsx';

/** Why a diagram could not be drawn, over the last picture. `isOutdated` is true if there is one. */
export function DrawingProblem({
  problem,
  isOutdated,
  onRetry,
}: {
  readonly problem: string;
  readonly isOutdated: boolean;
  readonly onRetry: () => void;
}) {
  return (
    <div className="absolute inset-x-3 bottom-3 flex items-center gap-3 rounded-md bg-bad-soft px-3 py-2 text-sm text-bad">
      <p role="alert" className="grow">
        {problem}
        {isOutdated && ' The picture is outdated. Your edits are kept.'}
      </p>
      <Button onClick={onRetry}>Try again</Button>
    </div>
  );
}
