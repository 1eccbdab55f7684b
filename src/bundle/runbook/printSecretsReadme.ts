import type { ElementId } from '#core/model/element.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { Secret } from './deployment.ts';
import { SECRETS_FOLDER } from './library/index.ts';
import { hostNamesOfSecret, type RunbookContext } from './runbookContext.ts';
import { secretsOf } from './secretsOf.ts';

/** The source of each secret, with the commands to generate, enter, copy and display it. */
export function printSecretsReadme(context: RunbookContext): readonly ConfigLine[] {
  const secrets = secretsOf(context);
  if (secrets.length === 0) return linesOf('# Secrets\n\nThis design requires no secrets.');
  const made = secrets.filter(({ origin }) => origin.type !== 'given');
  const given = secrets.filter(({ origin }) => origin.type === 'given');
  const copied = secrets.filter((secret) => hostNamesOfSecret(secret, context).length > 1);
  const external = secrets.filter(({ otherSide }) => otherSide !== undefined);
  const parts = [
    { title: 'Generate secrets', lines: madeLines(made, context) },
    { title: 'Enter secrets', lines: givenLines(given, context) },
    { title: 'Copy secrets to the other hosts', lines: copyLines(copied, context) },
    { title: 'Configure secrets on external devices', lines: otherSideLines(external, context) },
  ].filter(({ lines }) => lines.length > 0);
  return [
    ...linesOf(HEAD),
    ...secrets.flatMap((secret) => {
      const hosts = hostNamesOfSecret(secret, context);
      const list = hosts.map((host) => `\`${host}\``).join(', ');
      return linesOf(
        `| \`${secret.name}\` | ${escapeMarkdown(secret.title)} | ${originOf(secret, hosts)} | ${list} |`,
        ...secret.elementIds,
      );
    }),
    ...parts.flatMap(({ title, lines }, at) => [...linesOf(`\n## ${at + 1}. ${title}\n`), ...lines]),
    ...linesOf(
      `\nAfter these steps, \`runbook/05-secrets.sh\` succeeds on all of these hosts. If it fails, it lists every secret that is still missing.`,
    ),
  ];
}

const HEAD = `# Secrets

On the hosts, each secret is a file in \`${SECRETS_FOLDER}\`, owned by root with mode 600.
Corosync keys, Pacemaker keys and certificates use their native file formats. Every other secret is a single line.
\`15-files.sh\` replaces each placeholder (\`CHANGE_ME_\` followed by the name of the secret) with that line. A file is not
installed if one of its secrets is missing. The Ansible playbook generates, enters and copies the secrets automatically,
using the values in its vault.

| File | Purpose | Source | Hosts |
|---|---|---|---|`;

function originOf({ origin }: Secret, [first = '', ...others]: readonly string[]): string {
  if (origin.type === 'given') return 'Entered by you; must match the device or remote system';
  return others.length > 0 ? `Generated on \`${first}\`; copy it to the other hosts` : `Generated on \`${first}\``;
}

function byFirstHost(secrets: readonly Secret[], context: RunbookContext): ReadonlyMap<string, readonly Secret[]> {
  const first = new Map<string, Secret[]>();
  for (const secret of secrets) {
    const [host = ''] = hostNamesOfSecret(secret, context);
    first.set(host, [...(first.get(host) ?? []), secret]);
  }
  return first;
}

function idsOf(secrets: readonly Secret[]): readonly ElementId[] {
  return [...new Set(secrets.flatMap(({ elementIds }) => elementIds))];
}

function madeLines(made: readonly Secret[], context: RunbookContext): readonly ConfigLine[] {
  return [...byFirstHost(made, context)].flatMap(([host, secrets]) => {
    const names = secrets.map(({ name }) => `\`${name}\``).join(', ');
    return linesOf(
      `- Run \`runbook/05-secrets.sh\` on \`${host}\` to generate ${names}. Existing secrets are kept.`,
      ...idsOf(secrets),
    );
  });
}

function givenLines(given: readonly Secret[], context: RunbookContext): readonly ConfigLine[] {
  return [...byFirstHost(given, context)].flatMap(([host, secrets], at) => [
    ...linesOf(
      `${at > 0 ? '\n' : ''}Run these commands as root on \`${host}\`. Each prompts for one secret and does not echo it:\n\n\`\`\`bash\nmkdir -p -m 700 ${SECRETS_FOLDER}`,
      ...idsOf(secrets),
    ),
    ...secrets.flatMap(({ name, elementIds }) =>
      linesOf(
        `(umask 077; IFS= read -rsp '${name}: ' word; printf '%s\\n' "$word" >${SECRETS_FOLDER}/${name}); echo`,
        ...elementIds,
      ),
    ),
    ...linesOf('```'),
  ]);
}

/** The commands that copy secrets between hosts: one shell loop for each combination of source host and destination hosts. */
function copyLines(copied: readonly Secret[], context: RunbookContext): readonly ConfigLine[] {
  const loops = new Map<string, { first: string; others: string; secrets: Secret[] }>();
  for (const secret of copied) {
    const [first = '', ...rest] = hostNamesOfSecret(secret, context);
    const others = rest.join(' ');
    const loop = loops.get(`${first} ${others}`) ?? { first, others, secrets: [] };
    loops.set(`${first} ${others}`, { ...loop, secrets: [...loop.secrets, secret] });
  }
  if (loops.size === 0) return [];
  return [
    ...linesOf(
      'If root cannot log in over SSH, or the hostnames do not resolve yet, transfer the files over another secure channel.\n`hosts/<host>/addresses` lists the IP addresses.',
    ),
    ...[...loops.values()].flatMap(({ first, others, secrets }) =>
      linesOf(
        `
As root on \`${first}\`:

\`\`\`bash
cd ${SECRETS_FOLDER}
for host in ${others}; do
  ssh "root@$host" 'mkdir -p -m 700 ${SECRETS_FOLDER}' &&
    scp -p ${secrets.map(({ name }) => name).join(' ')} "root@$host:${SECRETS_FOLDER}/"
done
\`\`\``,
        ...idsOf(secrets),
      ),
    ),
  ];
}

function otherSideLines(external: readonly Secret[], context: RunbookContext): readonly ConfigLine[] {
  return external.flatMap((secret) => {
    const [first = ''] = hostNamesOfSecret(secret, context);
    return linesOf(
      `- ${secret.otherSide ?? ''} To display the secret, run \`cat ${SECRETS_FOLDER}/${secret.name}\` on \`${first}\`.`,
      ...secret.elementIds,
    );
  });
}
