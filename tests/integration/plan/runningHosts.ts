// Hosts that have the files of a design, and a cluster that runs its resources.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { elementsOf } from '../../import/findingsOf.ts';
import { withPlanLab } from '../../hosts/planLab.ts';
import { writeTextsTo } from '../../support/writeBundle.ts';
import { CIB, HOST_FILE, OS_RELEASES, SECRET } from './deployedFiles.ts';

/** The node attributes that the agents of DRBD and of the link monitors would set. */
function agentAttributes(cib) {
  return [...cib.matchAll(/<primitive id="([^"]+)"[^>]* type="(drbd|ping|ethmonitor)"[^]*?<\/primitive>/g)].map(
    ([xml, id, type]) => {
      const parameter = (name) => new RegExp(` name="${name}" value="([^"]*)"`).exec(xml)?.[1];
      if (type === 'drbd') return [`master-${id}`, 10_000];
      return [parameter('name') ?? (type === 'ping' ? 'pingd' : `ethmonitor-${parameter('interface')}`), 1];
    },
  );
}

export function withOnlineNodes(cib) {
  const nodes = [...cib.matchAll(/<node id="(\d+)" uname="([^"]+)"/g)];
  const states = nodes.map(([, id, name]) => {
    const pairs = agentAttributes(cib).map(
      ([key, value]) => `<nvpair id="status-${id}-${key}" name="${key}" value="${value}"/>`,
    );
    return `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${id}"><instance_attributes id="status-${id}">${pairs.join('')}</instance_attributes></transient_attributes>
    </node_state>`;
  });
  return cib
    .replace('<cib ', `<cib have-quorum="1" dc-uuid="${nodes[0][1]}" `)
    .replace('<status/>', () => `<status>${states.join('')}</status>`);
}

/** What `drbdsetup status` prints for each resource on a host, if all is well. */
function drbdStatusFiles(design, serverId) {
  return elementsOf(design, 'drbd-resource').map(({ id, resourceName }) => {
    const own = (type) => elementsOf(design, type).filter(({ resourceId }) => resourceId === id);
    const lines = own('drbd-replica')
      .filter(({ role }) => role !== 'tie-breaker')
      .flatMap((one) => own('drbd-volume').map(() => `  ${one.serverId === serverId ? '' : 'peer-'}disk:UpToDate\n`));
    return { path: `etc/drbd-status/${resourceName}`, text: lines.join(''), executable: false };
  });
}

/** Runs `use` with hosts that have these files. */
export function withRunningHosts(design, files, use) {
  const machines = [...elementsOf(design, 'server'), ...elementsOf(design, 'filer')];
  const names = machines.map(({ hostName }) => hostName);
  return withPlanLab(names, async (lab) => {
    for (const { id, hostName } of machines) {
      const own = Object.entries(files).flatMap(([path, text]) =>
        path.startsWith(`${hostName}/`)
          ? { path: path.slice(hostName.length), text, executable: path.endsWith('.sh') }
          : [],
      );
      const keys = own.some(({ path }) => path.endsWith('/corosync.conf'))
        ? [{ path: 'etc/corosync/authkey', text: SECRET.repeat(22), executable: false }]
        : [];
      const release = { path: 'etc/os-release', text: OS_RELEASES[design.targetOs], executable: false };
      writeTextsTo(lab.rootOf(hostName), [...own, ...keys, release, ...drbdStatusFiles(design, id)]);
    }
    const [resource] = elementsOf(design, 'drbd-resource');
    writeFileSync(join(lab.shared, 'drbd-version'), resource?.generation === '8.4' ? '8.4.11' : '9.2.0');
    writeFileSync(join(lab.shared, CIB), withOnlineNodes(files[CIB]));
    const hosts = hostsOf(lab, names);
    // drbdadm requires the addresses of its host. All hosts of a lab have the same loopback interface.
    const addresses = elementsOf(design, 'address').map(({ ip }) => `ip address replace ${ip} dev lo`);
    await hosts.run(names[0], ['ip link set lo up', ...addresses, 'crm_resource --wait'].join(' && '));
    hosts.takeLog();
    return use(hosts);
  });
}

function hostsOf(lab, names) {
  const log = join(lab.shared, 'log');
  const folder = join(lab.shared, 'plan');
  return {
    /** Runs a command that must succeed. */
    async run(host, command) {
      const { code, output } = await lab.run(host, command);
      expect(code, `${command}: ${output}`).toBe(0);
      return output;
    },
    /** Writes the folder of a plan without execute permissions, as Windows unpacks it, and enters the secrets that it asks for. */
    load({ files, steps }) {
      writeTextsTo(
        folder,
        files.map(({ path, content }) => ({ path, text: content, executable: false })),
      );
      for (const { title, hosts, check } of steps.filter((step) => step.title.startsWith('Enter a secret'))) {
        const path = `etc/quorate/secrets/${/SECRETS\/(\w+)/.exec(check ?? title)[1]}`;
        for (const host of hosts) writeTextsTo(lab.rootOf(host), [{ path, text: `${SECRET}\n`, executable: false }]);
      }
    },
    apply: (args = [], answers = '', variables = []) =>
      lab.runScript('env', [...variables, 'bash', join(folder, 'apply.sh'), ...args], answers),
    /** Runs the commands of one step, without the checks of apply.sh. */
    runStep: (host, number, variables = '') =>
      lab.run(host, `${variables} bash /shared/plan/steps/run.sh run ${number}`),
    /** The files in the form of `deployedFiles`. */
    files() {
      const entries = names.flatMap((host) =>
        ['etc', 'etc/drbd.d', 'etc/corosync', 'etc/cron.d']
          .filter((directory) => existsSync(join(lab.rootOf(host), directory)))
          .flatMap((directory) => readdirSync(join(lab.rootOf(host), directory)).map((name) => `${directory}/${name}`))
          .filter((path) => HOST_FILE.test(path))
          .map((path) => [`${host}/${path}`, readFileSync(join(lab.rootOf(host), path), 'utf8')]),
      );
      return { ...Object.fromEntries(entries), [CIB]: readFileSync(join(lab.shared, CIB), 'utf8') };
    },
    /** Returns the log since the last call. */
    takeLog() {
      const text = readFileSync(log, 'utf8');
      writeFileSync(log, '');
      return text;
    },
  };
}
