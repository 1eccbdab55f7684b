import { useEffect, useState } from 'react';
import type { OpenPorts } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { createWorkerCall } from '#platform/workers/workerCall.ts';
import type { BundleRequest, BundleResponse } from '../bundle/service/bundleMessages.ts';
import { spawnBundleWorker } from '../bundle/service/bundleService.ts';

const ask = createWorkerCall<BundleRequest, BundleResponse>(spawnBundleWorker);

/** The ports that the bundle of a design opens. Undefined until the worker has answered. */
export function usePorts(design: Design): Result<OpenPorts, string> | undefined {
  const [last, setLast] = useState<{ readonly design: Design; readonly result: Result<OpenPorts, string> }>();
  useEffect(() => {
    const controller = new AbortController();
    void ask({ key: 0, design, onlyPorts: true }, controller).then((answer) =>
      setLast({
        design,
        result: answer?.ask === 'ports' ? succeed(answer.ports) : fail('The ports could not be listed.'),
      }),
    );
    return () => controller.abort();
  }, [design]);
  return last?.design === design ? last.result : undefined;
}
