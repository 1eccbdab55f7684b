import { createSocket, type Socket } from 'node:dgram';
import { constants, openSync, writeFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { Socket as Pipe } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { FenceDevice } from '../../src/kinds/cluster/index.ts';
import type { Guest } from '../hosts/guest.ts';
import { progress, run, startDaemon } from '../support/system.ts';

const IPMI_PORT = 623;

/** ipmi_sim calls this with "get power" or "set power 0|1". The lab updates the file "power" after QEMU has started or stopped. */
const CHASSIS_CONTROL = `#!/bin/sh
cd "$(dirname "$0")"
case "$1 $2" in
  'get power') echo "power:$(cat power)" ;;
  'set power') echo "$3" >requests ;;
  *) exit 1 ;;
esac
`;

/** Runs ipmi_sim at the address of a fence device, with control over the power of a guest. */
export async function startBmc(device: FenceDevice, guest: Guest, password: string, port: number): Promise<void> {
  const folder = `/run/bmc-${port}`;
  await mkdir(folder);
  await writeFile(join(folder, 'power'), '1');
  await writeFile(join(folder, 'control'), CHASSIS_CONTROL, { mode: 0o755 });
  await writeFile(
    join(folder, 'lan.conf'),
    `name "bmc"
set_working_mc 0x20
startlan 1
  addr 127.0.0.1 ${port}
  priv_limit admin
  allowed_auths_admin md5
  guid ${String(port).padStart(32, '0')}
endlan
chassis_control "${join(folder, 'control')}"
user 2 true ${JSON.stringify(device.userName ?? 'fence')} "${password}" admin 10 md5
`,
  );
  await writeFile(
    join(folder, 'commands'),
    'mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 1 1 0 0x9f 0 0\nmc_enable 0x20\n',
  );
  await run(['mkfifo', join(folder, 'requests')]);
  followRequests(folder, guest).catch(({ message }: Error) => progress(`  ${device.name} has failed: ${message}`));
  const files = ['-c', join(folder, 'lan.conf'), '-f', join(folder, 'commands'), '-s', folder];
  startDaemon(['ipmi_sim', '-n', ...files], join(guest.folder, 'bmc.log'));
  relay(device.ip, port);
}

async function followRequests(folder: string, guest: Guest): Promise<void> {
  const fd = openSync(join(folder, 'requests'), constants.O_RDWR | constants.O_NONBLOCK);
  for await (const power of createInterface(new Pipe({ fd, writable: false }))) {
    progress(`  The fence device powers ${guest.name} ${power === '1' ? 'on' : 'off'}.`);
    if (power === '1') await guest.start();
    else {
      guest.timesFenced += 1;
      await guest.kill();
    }
    writeFileSync(join(folder, 'power'), power);
  }
}

/** Forwards requests to ipmi_sim, except for the query of cipher suites. ipmi_sim ignores it, so ipmitool would wait 10 s. */
function relay(ip: string, simulatorPort: number): void {
  const upstreams = new Map<string, Socket>();
  const listener = createSocket('udp4').bind(IPMI_PORT, ip);
  listener.on('message', (request, { address, port }) => {
    const answer = (reply: Uint8Array): void => listener.send(reply, port, address, () => undefined);
    const suites = cipherSuitesReply(request);
    if (suites) return answer(suites);
    const client = `${address}:${port}`;
    let upstream = upstreams.get(client);
    if (!upstream) {
      upstreams.set(client, (upstream = createSocket('udp4').on('message', answer)));
      setTimeout(() => {
        upstreams.get(client)?.close();
        upstreams.delete(client);
      }, 120_000);
    }
    upstream.send(request, simulatorPort, '127.0.0.1');
  });
}

/** Answers Get Channel Cipher Suites (IPMI 2.0, 22.15) with suite 3. Undefined for any other request. */
function cipherSuitesReply(request: Buffer): Uint8Array | undefined {
  const [responder = 0, netFn, , requester = 0, sequence = 0, command] = request.subarray(16);
  const isPlainRmcpPlus = request[4] === 0x06 && request[5] === 0x00;
  if (!isPlainRmcpPlus || netFn !== 0x18 || command !== 0x54) return undefined;
  const withChecksum = (...bytes: number[]): number[] => [...bytes, -bytes.reduce((a, b) => a + b) & 0xff];
  const message = [
    ...withChecksum(requester, 0x1c),
    ...withChecksum(responder, sequence, command, 0x00, 0x01, 0xc0, 0x03, 0x01, 0x41, 0x81),
  ];
  return Uint8Array.from([...request.subarray(0, 14), message.length, 0, ...message]);
}
