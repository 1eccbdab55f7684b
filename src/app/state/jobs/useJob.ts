import { useEffect, useMemo, useState } from 'react';
import type { JobInput, JobName, JobOutput } from './jobs.ts';
import { runJob } from './runJob.ts';

/** Work that a component waits for. */
export interface LiveWork {
  readonly phase: 'running' | 'ready' | 'canceled' | 'failed';
  /** From 0 to 1, if the work can tell. */
  readonly done: number | undefined;
  readonly cancel: () => void;
  readonly restart: () => void;
}

export interface LiveJob<Output> extends LiveWork {
  /** The newest output. It belongs to an earlier input unless `phase` is `ready`. */
  readonly output: Output | undefined;
}

interface Run extends Pick<LiveWork, 'phase' | 'done'> {
  readonly input: unknown;
}

/** Runs a job whenever its input changes, and stops it when the component goes. `inPage` does the job at once, without a worker. */
export function useJob<Name extends JobName>(
  name: Name,
  input: JobInput<Name> | undefined,
  inPage?: (input: JobInput<Name>) => JobOutput<Name>,
): LiveJob<JobOutput<Name>> {
  const own = useMemo(() => input && inPage?.(input), [input, inPage]);
  const [output, setOutput] = useState<JobOutput<Name>>();
  const [last, setLast] = useState<Run>();
  const current = last?.input === input ? last : undefined;
  const phase = own ? 'ready' : (current?.phase ?? 'running');
  const isRunning = phase === 'running';
  useEffect(() => {
    if (!input || !isRunning) return undefined;
    const controller = new AbortController();
    const onProgress = (done: number): void => setLast({ input, phase: 'running', done });
    void runJob(name, input, { onProgress, signal: controller.signal }).then((result) => {
      if (result.ok) setOutput(result.value);
      setLast({ input, phase: result.ok ? 'ready' : 'failed', done: 1 });
    });
    return () => controller.abort();
  }, [name, input, isRunning]);
  return {
    output: own ?? output,
    phase,
    done: current?.done,
    cancel: () => setLast({ input, phase: 'canceled', done: undefined }),
    restart: () => setLast(undefined),
  };
}
