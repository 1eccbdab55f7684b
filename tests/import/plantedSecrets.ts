import * as fc from 'fast-check';
import { FORMAT_SAMPLES, RUNNING_CLUSTER } from './formatSamples.ts';

/** Starts every part of a planted secret, so that a secret that was only partly removed is found too. */
export const MARK = 'Zq7';
/** Stands beside a planted secret and has to survive. */
export const NEIGHBOR = 'neighbor';

/** A secret whose parts are joined by some of these characters. */
function secretWith(characters: string): fc.Arbitrary<string> {
  const part = fc.stringMatching(/^[A-Za-z0-9]{0,6}$/).map((text) => MARK + text);
  const joined = fc.tuple(fc.constantFrom(...characters.split('')), part).map((both) => both.join(''));
  return fc.tuple(part, fc.array(joined, { maxLength: 3 })).map(([first, rest]) => first + rest.join(''));
}

const PLAIN = '!$%*+-./:@^_~';
const word = secretWith(PLAIN);
const phrase = secretWith(`${PLAIN}    ,;&=<>#`);

/** The ways in which a secret gets into the value of a parameter. */
const FORMS: readonly (readonly [string, fc.Arbitrary<string>])[] = [
  ['--user app --password § --name ¶', word],
  ['--db-password=§ --name ¶', word],
  ['--name ¶ --token "§"', phrase],
  ["--api-key='§' --name ¶", phrase],
  ['-Dtrust.storePassword=§ -Dname=¶', word],
  ['--requirepass § --name ¶', word],
  ['--wsrep_sst_auth=sst:§ --name ¶', word],
  ['/usr/bin/mysql -uapp -p§ ¶', word],
  ["mysqldump -p'§' ¶", phrase],
  ['sshpass -p § ssh ¶', word],
  ['ipmitool -U admin -P § ¶', word],
  ['redis-cli -a § ¶', word],
  ['curl -u app:§ ¶', word],
  ["curl -H 'Authorization: Bearer §' ¶", word],
  ['smbclient -U app%§ ¶', word],
  ['env PGPASSWORD=§ psql ¶', word],
  ['sh -c "app --password \'§\'" ¶', phrase],
  ["host=db password='§' application_name=¶", phrase],
  ["password = '§\\' §' application_name=¶", phrase],
  ['redis://:§@¶:6379/0', word],
  ['--broker amqp://app:§@¶/queue', word],
  ['https://db.example/?token=§&name=¶', word],
  ['app:§@tcp(¶:3306)/db', word],
  ['Server=db;Pwd=§;Database=¶', word],
  ['{"password": "§", "name": "¶"}', phrase],
  ['["--password", "§", "¶"]', phrase],
  ['user=app%§,domain=¶', word],
  ['vers=3.0,pass=§,,§,¶', word],
  ['password="§",domain=¶', phrase],
];

const fill = (form: string, secret: string): string => form.split('§').join(secret).replace('¶', NEIGHBOR);

/** A parameter with a secret in it. If the whole value is the secret, it has no neighbor. */
export interface Planted {
  readonly name: string;
  readonly value: string;
}

const planted: fc.Arbitrary<Planted>[] = [
  ...FORMS.map(([form, secret]) => secret.map((text) => ({ name: 'extra', value: fill(form, text) }))),
  fc.record({
    name: fc.constantFrom(
      'password',
      'requirepass',
      'db_passwd',
      'bindpw',
      'erlang_cookie',
      'PSK',
      'secret_key',
      'pin',
      'user-pin',
      'passcode',
      'otp',
      'bearer',
    ),
    value: secretWith(`${PLAIN}  ,;&=<>#'"`),
  }),
];

export const plantedParameter = fc.oneof(...planted);
/** One parameter of each form. */
export const allPlantedParameters = fc
  .tuple(...planted)
  .map((all) => all.map(({ name, value }, at) => ({ name: `${name}${at}`, value })));

const inQuotes = (text: string): string => `"${text.replaceAll('"', '\\"')}"`;
const inXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;').replaceAll("'", '&apos;');
const inToml = (text: string): string => JSON.stringify(text);

function withCib(parameters: readonly Planted[], print: (name: string, value: string) => string): string {
  const pairs = parameters.map(({ name, value }) => print(name, inXml(value))).join('\n');
  return FORMAT_SAMPLES.cib.replace(
    '<primitive id="db" class="systemd" type="mariadb"/>',
    () =>
      `<primitive id="db" class="ocf" provider="site" type="app"><instance_attributes id="a">${pairs}</instance_attributes></primitive>`,
  );
}

function withCrmsh(parameters: readonly Planted[], quote: (text: string) => string): string {
  const words = parameters.map(({ name, value }) => `${name}=${quote(value)}`).join(' \\\n  ');
  return FORMAT_SAMPLES.crmsh.replace('systemd:mariadb', () => `ocf:site:app params ${words}`);
}

const withoutCrmsh = { 'r0.res': FORMAT_SAMPLES.drbd, 'corosync.conf': FORMAT_SAMPLES.corosync };

/** For each format with free text: files that have the parameters, in the quoting of that format. */
export const CARRIERS = {
  cib: (all) => ({
    ...withoutCrmsh,
    'cib.xml': withCib(all, (name, value) => `<nvpair id="${name}" name="${name}" value="${value}"/>`),
  }),
  'cib with numeric entities and the value first': (all) => ({
    ...withoutCrmsh,
    'cib.xml': withCib(all, (name, value) => {
      const numeric = value.replaceAll('&apos;', '&#39;').replaceAll('&quot;', '&#x22;');
      return `<nvpair id="${name}"\n value='${numeric}'\n name='${name}'/>`;
    }),
  }),
  crmsh: (all) => ({ ...RUNNING_CLUSTER, 'crm.txt': withCrmsh(all, inQuotes) }),
  'crmsh with entities': (all) => ({
    ...RUNNING_CLUSTER,
    'crm.txt': withCrmsh(all, (text) => `"${text.replaceAll('"', '&quot;')}"`),
  }),
  pcs: (all) => ({
    ...withoutCrmsh,
    'pcs.txt': FORMAT_SAMPLES.pcs.replace(
      '(class=systemd type=mariadb)',
      () =>
        `(class=ocf provider=site type=app)\n      Attributes: db-instance_attributes\n${all.map(({ name, value }) => `        ${name}=${inQuotes(value)}`).join('\n')}`,
    ),
  }),
  reactor: (all) => ({
    'r0.res': FORMAT_SAMPLES.drbd,
    'r0.toml': FORMAT_SAMPLES.reactor.replace('"mariadb.service"', () =>
      inToml(`ocf:site:app db ${all.map(({ name, value }) => `${name}=${inQuotes(value)}`).join(' ')}`),
    ),
  }),
  'a DRBD handler': (all) => ({
    'r0.res': FORMAT_SAMPLES.drbd.replace(
      'handlers {',
      () => `handlers {\n    split-brain ${inQuotes(`/opt/notify ${commandLineOf(all)}`)};`,
    ),
  }),
  'gluster-text': (all) => ({
    'info.txt': FORMAT_SAMPLES['gluster-text'] + all.map(({ name, value }) => `user.${name}: ${value}\n`).join(''),
  }),
  'gluster-xml': (all) => ({
    'info.xml': FORMAT_SAMPLES['gluster-xml'].replace('</options>', () => {
      const options = all.map(
        ({ name, value }) => `<option>\n<name>user.${name}</name>\n<value>${inXml(value)}</value>\n</option>`,
      );
      return `${options.join('\n')}</options>`;
    }),
  }),
  'gluster-commands': (all) => ({
    'commands.txt':
      FORMAT_SAMPLES['gluster-commands'] +
      all.map(({ name, value }) => `gluster volume set images user.${name} ${inQuotes(value)}\n`).join(''),
  }),
} satisfies Record<string, (parameters: readonly Planted[]) => Record<string, string>>;

function commandLineOf(parameters: readonly Planted[]): string {
  return parameters
    .map(({ name, value }) => (name.startsWith('extra') ? value : `--${name} '${value.replaceAll("'", "'\\''")}'`))
    .join(' ');
}

/** The files of a host that have no quoting, each with secrets in the forms that it allows. */
export const plantedHostFiles: fc.Arbitrary<Record<string, string>> = word.map((secret) => {
  const files = {
    'corosync.conf': FORMAT_SAMPLES.corosync.replace('version: 2', 'version: 2\n  token: 5000\n  key: §=='),
    'hosts/oak/fstab': [
      '/dev/sdc1 /srv/a xfs noatime,x-site.password=§,x-site.name=¶ 0 0',
      '//files/a /mnt/a cifs user=app%§,ro 0 0',
      '//app:§@files/b /mnt/b cifs password=§\\040§,noatime 0 0',
      '//files/c /mnt/c cifs username=app,password2="§,§",vers=3.0 0 0',
      'mon:/ /mnt/d ceph name=app,secret=§== 0 0',
      'curlftpfs#app:§@files /mnt/e fuse defaults 0 0',
      'https://app:§@files/dav /mnt/f davfs defaults 0 0\n',
    ].join('\n'),
    'hosts/oak/sbd': 'SBD_WATCHDOG_TIMEOUT=20\nSBD_OPTS="--password §"\n',
    'multipath.conf': 'defaults {\n  prio_args "user=app password=§"\n}\n',
  };
  return Object.fromEntries(Object.entries(files).map(([name, form]) => [name, fill(form, secret)]));
});

/** Lines that resemble a secret and have none. */
export const ORDINARY_LINES: readonly string[] = [
  '  token: 3000',
  '  token_retransmits_before_loss_const: 10',
  '  keyfile: /etc/corosync/authkey',
  '  secauth: on',
  '  rrp_mode: passive',
  'auth.allow: 10.0.0.*,fd00::1',
  'primitive password ocf:heartbeat:Dummy',
  'fencing_topology secret1: fence1',
  'primitive f stonith:fence_ipmilan params auth=password passwd_script=/data/ipmi.sh key=0x1234 login=admin',
  'primitive p systemd:postgresql@15-main',
  'primitive t iSCSITarget params incoming_username=iqn.2001-04.com.example:init',
  'primitive p app params url="http://db.example:8080/@me" peer="ssh://git@db.example/repo" v6="http://[fd00::1]:80/a@b"',
  'primitive p app params opts="--no-password -h db --password-file /data/pw --token-timeout 30 --password --verbose"',
  'primitive p app params opts="--user 1000:1000 -u www:www -p 8080:80 -pidfile /run/p" bypass=cache use_password=true',
  'primitive p app params opts="-c password_encryption=scram-sha-256" private_key=/etc/ssl/p.key user=%i',
  '<nvpair id="db-password" name="description" value="the password is in the vault"/>',
  '<nvpair id="e" name="password" value=""/><nvpair id="f" name="port" value="1"/>',
  '//files/a /mnt/a cifs credentials=/etc/smb.account,guest,password= 0 0',
  'mon:/ /mnt/b ceph name=app,secretfile=/ceph/app.secret,noatime 0 0',
  "# don't set a shared-secret\n  net {",
];

/** Lines with a secret, each with what is left of it. */
export const FILTERED_LINES: readonly (readonly [string, string])[] = [
  ['//f/a /a cifs password=abc,ro,noatime 0 0', '//f/a /a cifs password=REMOVED,ro,noatime 0 0'],
  ["//f/a /a cifs user=o'neil,pass=a'b,mfsymlinks 0 0", "//f/a /a cifs user=o'neil,pass=REMOVED,mfsymlinks 0 0"],
  ['params passwd=/var/abc port=1', 'params passwd=REMOVED port=1'],
  ['params url=https://abcdefghij_0123456789@git.example/x', 'params url=https://REMOVED@git.example/x'],
  ['params password=a,b=c port=1', 'params password=REMOVED port=1'],
  ['params passwd_script="echo abc"', 'params passwd_script="REMOVED"'],
  ['params x="--password \\\n  abc -v"', 'params x="--password \\\n  REMOVED -v"'],
  ['params password="a \\\n  b" port=1', 'params password="REMOVED\\\n" port=1'],
  ['params password="never closed', 'params password="REMOVED'],
  ['params x="--password a\\ b -v"', 'params x="--password REMOVED -v"'],
  ['params sql="create user a identified by \'b c\'"', 'params sql="create user a identified by \'REMOVED\'"'],
  [`params password="${'long '.repeat(2_000)}" port=1`, 'params password="REMOVED" port=1'],
  ['totem { key: abc }', 'totem { key: REMOVED'],
  ['\t#key:abc', '\t#key:REMOVED'],
  ['net { shared-secret\n\n  abc; }', 'net { shared-secret\n\n  REMOVED; }'],
  ['start = ["""\nocf:a:b c password=d"""]', 'start = ["""\nocf:a:b c password=REMOVED"""]'],
  ['<recipient id="r" value="smtp://a:b@mail"/>', '<recipient id="r" value="smtp://a:REMOVED@mail"/>'],
  ['<!-- password=abc--><a/>', '<!-- password=REMOVED--><a/>'],
];
