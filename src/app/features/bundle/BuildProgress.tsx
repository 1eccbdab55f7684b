import { useId } from 'react';
import { Button } from '../../ui/Button.tsx';
import type { BundleWork } from './packing.ts';

/** The progress of the bundle: centered in the empty view at first, and above the previous files afterward. */
export function BuildProgress({
  work: { progress, cancel },
  isFirst,
}: {
  readonly work: BundleWork;
  readonly isFirst: boolean;
}) {
  const id = useId();
  const percent = Math.round(progress.done * 100);
  return (
    <div
      className={
        isFirst
          ? 'grid h-full content-center justify-items-center gap-2 p-6'
          : 'flex min-w-0 basis-full items-center gap-2 @sm:flex-1 @sm:basis-0'
      }
    >
      <label htmlFor={id} className={`truncate text-muted ${isFirst ? 'text-sm' : 'text-xs'}`}>
        {progress.doing}
        {isFirst && ' …'}
      </label>
      <progress
        id={id}
        max={100}
        value={percent}
        className={`h-1.5 overflow-hidden rounded-full appearance-none bg-line [&::-moz-progress-bar]:bg-accent [&::-webkit-progress-bar]:bg-line [&::-webkit-progress-value]:bg-accent ${isFirst ? 'w-56 max-w-full' : 'w-24 min-w-8'}`}
      />
      <Button size="small" onClick={cancel}>
        Cancel
      </Button>
    </div>
  );
}
