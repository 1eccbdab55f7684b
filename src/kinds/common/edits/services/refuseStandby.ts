import type { Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Mount, Server } from '../../model/elements/index.ts';
import { refuseTakenPath, servicesOf } from '../storage/mounts.ts';
import { refuseSecondService } from './refuseSecondService.ts';

/** Refuses to let mounts fail over to a server that already has one of their paths or of their services' types. Otherwise undefined. */
export function refuseStandby(mounts: readonly Mount[], server: Server, index: DesignIndex): Verdict | undefined {
  return mounts
    .flatMap((mount) => [
      refuseTakenPath(mount, server, index),
      ...servicesOf(index, mount).map((service) => refuseSecondService(service, [server.id], index)),
    ])
    .find((refusal) => refusal !== undefined);
}
