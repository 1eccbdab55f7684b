import { once } from 'node:events';
import { connect } from 'node:net';
import { isRestricted } from '../../src/bundle/runbook/portBody.ts';
import type { Lab, Report } from './stage.ts';

const CONNECT_SECONDS = 5;

/** Connects to each restricted TCP port from the lab's own network, which is not in the design. An unfiltered port accepts or refuses. */
export async function checkClosedPorts({ plan: { deployment }, guests }: Lab, report: Report): Promise<void> {
  const checks = guests
    .filter(({ isRunning }) => isRunning)
    .flatMap(({ name, plan: { id, sshAddress } }) =>
      deployment.ports
        .filter((port) => port.hostId === id && port.protocol === 'tcp' && isRestricted(port, deployment))
        .map(async ({ ports, why }) => ({
          subject: `Port ${ports} (${why}) of ${name}`,
          expected: 'no answer',
          observed: await answerOf(sshAddress, Number.parseInt(ports, 10)),
        })),
    );
  report({ title: 'Connections from a host outside the design', checks: await Promise.all(checks) });
}

async function answerOf(host: string, port: number): Promise<string> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_SECONDS * 1000) });
    return 'accepted';
  } catch (error) {
    return (error as Error).name === 'AbortError' ? 'no answer' : (error as Error).message;
  } finally {
    socket.destroy();
  }
}
