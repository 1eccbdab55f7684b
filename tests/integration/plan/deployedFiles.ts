// The files of a deployed design, and their import.
import { expect } from 'vitest';
import { textOf } from '../../../src/bundle/files/configFragment.ts';
import { sequentialIds } from '../../../src/core/edits/sequentialIds.ts';
import { importConfig } from '../../../src/engine/importConfig.ts';
import { generateSide } from '../../../src/plan/changeContext.ts';
import { elementsOf } from '../../import/findingsOf.ts';

/** The value of every secret on the hosts. */
export const SECRET = 'tiger-lily-7';

export const CIB = 'cib.xml';

/** The files of a host that an import reads or a plan reverts. */
export const HOST_FILE =
  /^etc\/(?:hosts|fstab|exports|drbd\.conf|drbd\.d\/[^/]+\.(?:res|conf|sh)|corosync\/corosync\.conf|cron\.d\/drbd-verify)$/;

export const OS_RELEASES = {
  'debian-12': 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\nVERSION_ID="12"\n',
  'debian-13': 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nID=debian\nVERSION_ID="13"\n',
  'sles-15': 'NAME="SLES"\nID="sles"\nVERSION_ID="15.6"\n',
};

/** The texts by path: `cib.xml`, and `HOST/etc/...` for each host. */
export function deployedFiles(design) {
  const entries = [...generateSide(design).files.values()].flatMap(({ path, lines }) => {
    const text = textOf(lines).replace(/CHANGE_ME_\w+/g, SECRET);
    if (path === 'cluster/cib.xml') return [[CIB, text]];
    const [, host, file = ''] = /^hosts\/([^/]+)\/(.*)$/.exec(path) ?? [];
    return HOST_FILE.test(file) ? [[`${host}/${file}`, text]] : [];
  });
  return Object.fromEntries(entries);
}

/** Imports files as the collection script prints them. The design supplies the hosts' addresses and operating system. */
export function importDeployed(files, design, isOsKnown, hosts) {
  const servers = elementsOf(design, 'server').filter(({ hostName }) => hosts?.includes(hostName) ?? true);
  const addressesOf = ({ id }) =>
    elementsOf(design, 'address')
      .filter(({ serverId }) => serverId === id)
      .map(({ ip, networkId }, at) => {
        const [, length] = design.elements[networkId].cidr.split('/');
        return `${at + 2}: eth${at}    ${ip.includes(':') ? 'inet6' : 'inet'} ${ip}/${length} scope global eth${at}\n`;
      });
  const [member] = elementsOf(design, 'member');
  const sections = [
    ...Object.entries(files)
      .filter(([path]) => path !== CIB && !/\.sh$|cron/.test(path))
      .map(([path, text]) => [path.replace('/', ':/'), text]),
    ...servers.flatMap((server) => [
      [`${server.hostName}:ip -o address`, addressesOf(server).join('')],
      ...(isOsKnown ? [[`${server.hostName}:/etc/os-release`, OS_RELEASES[design.targetOs]]] : []),
    ]),
    [
      `${hosts?.[0] ?? design.elements[member.serverId].hostName}:cibadmin --query --scope configuration`,
      configurationOf(files[CIB]),
    ],
  ];
  const text = sections.map(([head, body]) => `==> ${head} <==\n${body}\n`).join('');
  const result = importConfig([{ name: 'collected.txt', text }], { newId: sequentialIds() });
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  const { design: imported } = result.value;
  expect(imported.imported.targetOsUnknown ? undefined : imported.targetOs).toBe(
    isOsKnown ? design.targetOs : undefined,
  );
  return imported;
}

export const configurationOf = (cib) => /<configuration>[^]*<\/configuration>/.exec(cib)[0];
