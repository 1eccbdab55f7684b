import { quoteShell } from '../../src/formats/shell.ts';
import type { Service } from '../../src/kinds/common/index.ts';
import type { Guest } from '../hosts/guest.ts';
import { attempt, outputOf, type RunResult } from '../support/system.ts';

/** Where a client reaches a service, and the guest that runs it. */
export interface Endpoint {
  readonly ip: string;
  readonly guest: Guest;
  readonly service: Service;
}

/** Stores a named piece of data through the protocol of a service, and reads it back. */
export interface ServiceClient {
  /** What it stores: "Message". */
  readonly subject: string;
  /** The service that keeps the data, then those that must fail over with it. */
  readonly roles: readonly [Service['role'], ...Service['role'][]];
  /** What the bundle leaves to the administrator, such as users and shares. This shell runs on each host, and may be repeated. */
  configure(service: Service): string;
  write(at: Endpoint, name: string): Promise<unknown>;
  /** Text that contains `contentOf(name)` if the data exists. */
  read(at: Endpoint, name: string): Promise<string>;
}

const USER = 'labuser';
const PASSWORD = 'lab';

export function contentOf(name: string): string {
  return `Content of ${name}`;
}

const cyrus: ServiceClient = {
  subject: 'Message sent over SMTP and read over IMAP',
  roles: ['imap', 'smtp'],
  configure: () => `set -e
grep -q '^# Quorate lab' /etc/imapd.conf && exit
postconf 'mailbox_transport = lmtp:inet:127.0.0.1:2003' 'local_recipient_maps ='
sed -i '/^SERVICES/a lablmtp cmd="lmtpd -a" listen="127.0.0.1:2003" prefork=0' /etc/cyrus.conf
sed -i -E '/^(sasl_pwcheck_method|allowplaintext|autocreate_)/d' /etc/imapd.conf
printf '%s\\n' '# Quorate lab' 'sasl_pwcheck_method: alwaystrue' 'sasl_mech_list: PLAIN' 'allowplaintext: yes' \\
  'autocreate_quota: 0' >>/etc/imapd.conf`,
  write: async (at, name) => {
    // The first login creates the mailbox. A delivery that created it too would race with the reader, and be deferred.
    outputOf(await curl([...inboxOf(at), '--request', 'NOOP']), 'Logging in over IMAP');
    const envelope = ['--mail-from', `${USER}@localhost`, '--mail-rcpt', `${USER}@localhost`, '--upload-file', '-'];
    outputOf(await curl([`smtp://${hostOf(at)}/lab`, ...envelope], messageOf(name)), 'Sending a message over SMTP');
  },
  read: readMessage,
};

/** Dovecot keeps the configuration of its package and of the bundle. The mail user does not own the data directory. */
const dovecot: ServiceClient = {
  subject: 'Message in Dovecot',
  roles: ['dovecot'],
  configure: () => `id ${USER} || { useradd --uid 5000 --create-home ${USER} && echo ${USER}:${PASSWORD} | chpasswd; }`,
  write: async (at, name) => {
    // curl needs the size of a message in advance, so the upload cannot come from a pipe.
    const upload = 'file=$(mktemp) && trap \'rm "$file"\' EXIT && cat >"$file" && "$@" --upload-file "$file"';
    const command = ['sh', '-c', upload, 'sh', ...CURL, ...inboxOf(at)];
    outputOf(await attempt(command, { input: messageOf(name) }), 'Storing a message over IMAP');
  },
  read: readMessage,
};

/** The password is set on one host only. A login after the failover shows that /var/lib/samba has moved too. */
const samba: ServiceClient = {
  subject: 'File on a Samba share',
  roles: ['samba'],
  configure: ({ dataPath }) =>
    `${printLines('[global]', 'netbios name = LAB', 'load printers = no', '[lab]', `path = ${dataPath}`, 'read only = no')} >/etc/samba/smb.conf`,
  write: async (at, name) => {
    await at.guest.run('smbpasswd -a -s root', { input: `${PASSWORD}\n${PASSWORD}\n` });
    outputOf(await smbclient(at, `put - ${name}`, contentOf(name)), 'Writing a file over SMB');
  },
  read: async (at, name) => (await smbclient(at, `get ${name} -`)).stdout,
};

const nginx: ServiceClient = {
  subject: 'File in nginx',
  roles: ['nginx'],
  configure: () => 'true',
  write: ({ guest, service }, name) =>
    guest.run(`install -m 644 /dev/stdin ${quoteShell(`${service.dataPath}/${name}`)}`, { input: contentOf(name) }),
  read: async (at, name) => (await curl(['--fail', `http://${hostOf(at)}/${name}`])).stdout,
};

export const SERVICE_CLIENTS: readonly ServiceClient[] = [cyrus, dovecot, samba, nginx];

function printLines(...lines: readonly string[]): string {
  return `printf '%s\\n' ${lines.map(quoteShell).join(' ')}`;
}

function messageOf(name: string): string {
  return `Subject: ${name}\r\n\r\n${contentOf(name)}\r\n`;
}

async function readMessage(at: Endpoint, name: string): Promise<string> {
  const found = await curl([...inboxOf(at), '--request', `UID SEARCH SUBJECT ${name}`]);
  const uid = /SEARCH (\d+)/.exec(found.stdout)?.[1];
  return uid === undefined ? '' : (await curl(inboxOf(at, `;UID=${uid}`))).stdout;
}

function inboxOf(at: Endpoint, suffix = ''): readonly string[] {
  // Dovecot accepts a password only over TLS, for which its package has a self-signed certificate.
  const scheme = at.service.role === 'dovecot' ? 'imaps' : 'imap';
  return ['--insecure', '--user', `${USER}:${PASSWORD}`, `${scheme}://${hostOf(at)}/INBOX${suffix}`];
}

function hostOf({ ip }: Endpoint): string {
  return ip.includes(':') ? `[${ip}]` : ip;
}

const CURL = ['curl', '--silent', '--show-error', '--noproxy', '*', '--max-time', '120'];

function curl(args: readonly string[], input = ''): Promise<RunResult> {
  return attempt([...CURL, ...args], { input });
}

function smbclient({ ip }: Endpoint, command: string, input = ''): Promise<RunResult> {
  const options = ['--configfile=/dev/null', `--user=root%${PASSWORD}`, '--timeout=120', `--ip-address=${ip}`];
  return attempt(['smbclient', '//LAB/lab', ...options, '--command', command], { input, seconds: 180 });
}
