import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Report, Check, Lab } from './stage.ts';
import { TAKEOVER_SCRIPT, planTakeovers } from '#kinds/drbd/generate/config/takeoverScript.ts';
import { RemoteCopy, Resource } from '#kinds/drbd/model/elements.ts';
import { planResource } from '#kinds/drbd/generate/config/planResource.ts';
import { guestOf } from './stage.ts';
import type { Guest } from '../hosts/guest.ts';
import { progress, waitFor } from '../support/system.ts';
import { RecordWriter } from './recordWriter.ts';
import { activeHosts, servicePorts, Service, Address } from '#kinds/common/index.ts';
import { afterEvent } from '../plan/faultPlan.ts';
import { playEvents, stateOf } from './playEvents.ts';
import { ownersOf, wayBack } from '#kinds/drbd/generate/runbook/deployTakeover.ts';
import type { Analysis } from '#engine/analysis.ts';
import { quoteShell } from '#formats/shell.ts';

const WRITE_SECONDS = 15;

/** Kills production while a client writes, and follows 93-site-takeover.md there and back. */
export async function loseSite(lab: Lab, report: Report): Promise<void> {
  const { index, view } = lab.plan.analysis;
  const [takeover] = planTakeovers(
    index.all(Resource).map((one) => planResource(one, view)),
    view,
  );
  const [client] = lab.plan.writers;
  const copy = index.find(RemoteCopy, takeover?.copyIds[0]);
  if (!takeover || !copy || !client || !('path' in client.place)) return;
  const [remote, nodes] = [
    guestOf(lab, takeover.hostId),
    takeover.production.map(({ replica }) => guestOf(lab, replica.serverId)),
  ];
  const [first = remote] = nodes;
  const run = (guest: Guest, command: string): Promise<string> =>
    guest.run(command, { log: join(guest.folder, 'runbook.log') });
  const waitOn = (guest: Guest, what: string, test: string): Promise<unknown> =>
    waitFor(what, 900, async () => (await guest.attempt(test)).ok);
  const refusal = async (subject: string, args: string): Promise<Check> => ({
    subject,
    expected: 'refused',
    observed: (await remote.attempt(`/${TAKEOVER_SCRIPT} ${args}`)).ok ? 'started' : 'refused',
  });
  const writer = new RecordWriter(client.ip, client.place.path);
  const writeOn = async (): Promise<void> => {
    await waitFor('the client to write', 600, () => writer.isWriting);
    await sleep(WRITE_SECONDS * 1000);
  };
  for (const owner of ownersOf(takeover, index)) await copyIds(owner, first, remote);
  void writer.write();
  try {
    await writeOn();
    const checks = [await refusal('Takeover while production runs', 'start --production-is-off')];
    progress('  Kill the production site');
    const killedAt = Date.now();
    await Promise.all(nodes.map((node) => node.kill()));
    await waitOn(remote, 'the copy to lose its peers', "! drbdsetup status | grep -E '^ .* role:'");
    checks.push(await refusal('Takeover without confirmation', 'start'));
    await run(remote, `/${TAKEOVER_SCRIPT} start --production-is-off`);
    await writer.redirect(
      index.by(Address, 'serverId', takeover.hostId).find(({ networkId }) => networkId === client.networkId)?.ip ??
        remote.plan.sshAddress,
    );
    await writeOn();
    const taken = afterEvent(stateOf(lab), { type: 'take-over', elementId: copy.id });
    const lost = await writer.lostTimes();
    const outsideLag = lost?.filter((time) => Math.abs(time - killedAt) > 1000 * (copy.lagSeconds ?? 0));
    report({
      title: `Kill the production site, and take over on ${remote.name}`,
      checks: [
        ...checks,
        ...(await serviceChecks(remote, taken)),
        { subject: 'Outage of records', observed: `${Math.round(writer.outageSince(killedAt))} s` },
        { subject: `Lost records, of ${writer.count} acknowledged`, observed: String(lost?.length) },
        {
          subject: 'Lost records outside the lag',
          expected: '0',
          observed: String(outsideLag?.length ?? 'unreadable'),
        },
      ],
    });

    progress('  Go back');
    const [back, startedAt] = [wayBack(takeover), Date.now()];
    await Promise.all(nodes.map((node) => node.start().then(() => node.waitForSsh())));
    // The worst case: production has started on its old data.
    await waitOn(first, 'production to start', 'drbdsetup status | grep role:Primary && crm_resource --wait');
    await run(first, back.stopCluster);
    for (const node of nodes) await run(node, back.discard);
    await run(remote, back.connect);
    await waitOn(
      remote,
      'production to synchronize',
      "! drbdsetup status | grep -P 'connection:|replication:|disk:(?!UpToDate)'",
    );
    await writer.redirect(client.ip);
    await run(remote, back.release);
    await run(first, back.startCluster);
    await writeOn();
    lab.history.events = afterEvent(taken, { type: 'recover', elementId: copy.id }).events;
    report({
      title: 'Go back',
      checks: [
        { subject: 'Outage of records', observed: `${Math.round(writer.outageSince(startedAt))} s` },
        {
          subject: `Lost records, of ${writer.count} acknowledged`,
          expected: String(lost?.length),
          observed: String(await writer.countLost()),
        },
      ],
    });
  } finally {
    writer.stop();
  }
  await playEvents(lab, [], () => Promise.resolve([]), report);
}

/** Compares the listening ports of a guest with the services that the simulation runs there. */
function serviceChecks(guest: Guest, state: Analysis): Promise<Check[]> {
  const text = (runs: boolean): string => (runs ? 'listens' : 'is stopped');
  return Promise.all(
    state.index.all(Service).flatMap((service) =>
      servicePorts(service, state.design.targetOs)
        .slice(0, 1)
        .map(async ({ first }) => ({
          subject: `${service.name} on ${guest.name}`,
          expected: text(activeHosts(service, state).includes(guest.plan.id)),
          observed: text((await guest.attempt(`ss -Hln sport = :${first} | grep .`)).ok),
        })),
    ),
  );
}

/** The bundle asks for equal IDs before the packages are installed, but the images already have those. */
async function copyIds(owner: string, from: Guest, to: Guest): Promise<void> {
  const user = quoteShell(owner.replace(/:.*/, ''));
  const [uid, gid] = (await from.run(`id -u ${user} && id -g ${user}`)).split('\n').map(Number);
  await to.run(`uid=$(id -u ${user}) gid=$(id -g ${user}) && groupmod -o -g ${gid} "$(id -gn ${user})" && usermod -o -u ${uid} ${user} &&
find /etc /var/log /run -xdev -uid "$uid" -exec chown -h ${uid} {} + , -gid "$gid" -exec chgrp -h ${gid} {} +`);
}
