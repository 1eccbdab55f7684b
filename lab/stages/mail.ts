import { randomUUID } from 'node:crypto';
import { floatingAddressesOf, groupOf, Service } from '../../src/kinds/common/index.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { attempt, outputOf, waitFor, type RunResult } from '../support/system.ts';
import type { Check, Lab } from './stage.ts';

const USER = 'labuser';

/** The bundle leaves the configuration of services to the administrator. This makes Postfix deliver to Cyrus. */
const CONFIGURE = `set -e
grep -q '^# Quorate lab' /etc/imapd.conf && exit
postconf 'mailbox_transport = lmtp:inet:127.0.0.1:2003' 'local_recipient_maps ='
sed -i '/^SERVICES/a lablmtp cmd="lmtpd -a" listen="127.0.0.1:2003" prefork=0' /etc/cyrus.conf
sed -i -E '/^(sasl_pwcheck_method|allowplaintext|autocreate_)/d' /etc/imapd.conf
printf '%s\\n' '# Quorate lab' 'sasl_pwcheck_method: alwaystrue' 'sasl_mech_list: PLAIN' 'allowplaintext: yes' \\
  'autocreate_quota: 0' 'autocreate_post: yes' >>/etc/imapd.conf`;

interface MailService {
  readonly host: string;
  readonly serverIds: readonly string[];
}

/** The virtual IP address of SMTP and IMAP. Undefined unless the design has both, and they fail over together. */
export function mailService({ analysis: { index } }: LabPlan): MailService | undefined {
  const [smtp, imap] = ['smtp', 'imap'].map((role) => index.all(Service).find((service) => service.role === role));
  const group = imap && groupOf(imap.id, index);
  if (!smtp || !imap || !group || groupOf(smtp.id, index)?.id !== group.id) return undefined;
  const ip = floatingAddressesOf(group, index)[0]?.ip;
  return ip ? { host: ip.includes(':') ? `[${ip}]` : ip, serverIds: [imap.serverId, ...imap.standbyIds] } : undefined;
}

export async function configureMail({ plan, guests }: Lab): Promise<void> {
  const hosts = guests.filter((guest) => mailService(plan)?.serverIds.includes(guest.plan.id));
  await Promise.all(hosts.map((guest) => guest.run(CONFIGURE)));
}

/** Sends a message over SMTP, and returns a check that reads it over IMAP. Undefined if the design cannot do both. */
export async function sendMail(plan: LabPlan): Promise<(() => Promise<Check>) | undefined> {
  const host = mailService(plan)?.host;
  if (host === undefined) return undefined;
  const token = randomUUID();
  const envelope = ['--mail-from', `${USER}@localhost`, '--mail-rcpt', `${USER}@localhost`, '--upload-file', '-'];
  const sent = await curl([`smtp://${host}/lab`, ...envelope], `Subject: ${token}\r\n\r\nSent before the fault.\r\n`);
  outputOf(sent, 'Sending a message over SMTP');
  const isReadable = async (): Promise<boolean> => {
    const inbox = ['--user', `${USER}:any`, `imap://${host}/INBOX`];
    const found = await curl([...inbox, '--request', `UID SEARCH SUBJECT ${token}`]);
    const uid = /SEARCH (\d+)/.exec(found.stdout)?.[1];
    return uid !== undefined && (await curl(inbox.with(2, `imap://${host}/INBOX;UID=${uid}`))).stdout.includes(token);
  };
  return async () => ({
    subject: 'Message sent over SMTP before the fault',
    expected: 'read over IMAP',
    observed: await waitFor('the message', 420, isReadable).then(
      () => 'read over IMAP',
      () => 'not found',
    ),
  });
}

function curl(args: readonly string[], input = ''): Promise<RunResult> {
  return attempt(['curl', '--silent', '--show-error', '--noproxy', '*', '--max-time', '120', ...args], { input });
}
