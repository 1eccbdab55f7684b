import { quoteShell } from '../../src/formats/shell.ts';
import { candidateServersOf, floatingAddressesOf, groupOf, Service, workloadOf } from '../../src/kinds/common/index.ts';
import type { Guest } from '../hosts/guest.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { LabError, waitFor } from '../support/system.ts';
import { contentOf, SERVICE_CLIENTS, type Endpoint, type ServiceClient } from './serviceClients.ts';
import type { Check, Lab } from './stage.ts';

/** The time for the last service of a group to start. */
const READ_SECONDS = 420;

interface Tested {
  readonly client: ServiceClient;
  readonly service: Service;
}

/** The services that have a client in the lab, fail over, and have a data directory. */
export function testedServices({ analysis: { index } }: LabPlan): readonly Tested[] {
  return SERVICE_CLIENTS.flatMap((client) => {
    const [service, ...others] = client.roles.map((role) => index.all(Service).find((one) => one.role === role));
    const group = service && groupOf(service.id, index);
    const isTogether = others.every((other) => other && groupOf(other.id, index)?.id === group?.id);
    return service && group && isTogether && service.dataPath !== '' ? [{ client, service }] : [];
  });
}

export async function configureServices(lab: Lab): Promise<void> {
  for (const { client, service } of testedServices(lab.plan)) {
    await Promise.all(hostsOf(lab, service).map((guest) => guest.run(client.configure(service))));
  }
}

/** Stores data in each service. `when` identifies it: "before the kill". */
export async function storeData(lab: Lab, when: string): Promise<void> {
  for (const tested of testedServices(lab.plan)) {
    const at = await endpointOf(lab, tested.service);
    if (!at) throw new LabError(`${tested.service.name} is not running.`);
    await tested.client.write(at, nameOf(when));
    await waitFor(`${tested.service.name} to return its new data`, READ_SECONDS, () => isReadable(lab, tested, when));
    // nginx and Samba acknowledge a file before it is on disk. What a kill loses then is not the storage's fault.
    await at.guest.run(`sync --file-system ${quoteShell(tested.service.dataPath)}`);
  }
  lab.history.stored = [...lab.history.stored, when];
}

/** Reads back what `storeData` has stored so far. */
export async function checkData(lab: Lab): Promise<readonly Check[]> {
  const checks: Check[] = [];
  for (const tested of testedServices(lab.plan)) {
    for (const when of lab.history.stored) {
      const observed = await waitFor('the data', READ_SECONDS, () => isReadable(lab, tested, when)).then(
        () => 'read',
        () => 'not found',
      );
      checks.push({ subject: `${tested.client.subject}, from ${when}`, expected: 'read', observed });
    }
  }
  return checks;
}

async function isReadable(lab: Lab, { client, service }: Tested, when: string): Promise<boolean> {
  const at = await endpointOf(lab, service);
  return at !== undefined && (await client.read(at, nameOf(when))).includes(contentOf(nameOf(when)));
}

function nameOf(when: string): string {
  return when.replaceAll(' ', '-');
}

function hostsOf({ guests }: Lab, service: Service): readonly Guest[] {
  return guests.filter(({ plan }) => candidateServersOf(service).includes(plan.id));
}

/** Without a virtual IP address, the client connects to the host that runs the service. */
async function endpointOf(lab: Lab, service: Service): Promise<Endpoint | undefined> {
  const { index, design } = lab.plan.analysis;
  const group = groupOf(service.id, index);
  const ip = group && floatingAddressesOf(group, index)[0]?.ip;
  const { label, daemon = label } = workloadOf(service, design.targetOs);
  for (const guest of hostsOf(lab, service).filter(({ isRunning }) => isRunning)) {
    const { ok } = await guest.attempt(`systemctl is-active ${quoteShell(daemon)}`, { seconds: 30 });
    if (ok) return { guest, service, ip: ip ?? guest.plan.sshAddress };
  }
  return undefined;
}
