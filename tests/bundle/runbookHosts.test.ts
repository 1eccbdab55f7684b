import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost } from '../support/scratchHost.ts';

test('/etc/hosts ends with a newline and has no stray blanks after the loopback entry is removed', () => {
  const host = scratchHost(templateDesign('drbd-single-primary'), 'bob', 'back_up_original() { :; }');
  host.put('hosts/bob/etc/hosts', '192.0.2.32 bob\n');
  host.put('local-hosts', '127.0.0.1 localhost\n127.0.1.1 bob.example.org bob\n');
  const step = host.steps('15-files.sh', /loopback entries/);
  host.redirect('/etc/hosts', 'local-hosts');
  expect(host.run(step).status).toBe(0);
  expect(readFileSync(join(host.root, 'local-hosts'), 'utf8')).toBe(
    '127.0.0.1 localhost\n192.0.2.32 bob.example.org bob\n',
  );
});

test('a line that /etc/hosts already has with other spacing is not added again, because Cyrus would bind twice', () => {
  const host = scratchHost(templateDesign('drbd-single-primary'), 'bob', '');
  host.put('hosts/bob/local-hosts', '127.0.0.1 localhost\n192.0.2.32 bob\n');
  host.put('local-hosts', '127.0.0.1\tlocalhost\n');
  expect(host.run(`back_up_original() { :; }\nHOST=bob/ put_lines local-hosts`).status).toBe(0);
  expect(readFileSync(join(host.root, 'local-hosts'), 'utf8')).toBe(
    '127.0.0.1\tlocalhost\n# BEGIN Quorate\n192.0.2.32 bob\n# END Quorate\n',
  );
});

test.each(engine.templates.map(({ id }) => id))(
  'no printf format of %s spans lines, where it would be indented',
  (id) => {
    const lines = generator.configs(engine.analyze(templateDesign(id))).flatMap((file) => file.lines);
    expect(lines.map(({ text }) => text).filter((text) => /printf '[^']*$/.test(text))).toEqual([]);
  },
);

test('the LDAP instance is created before the drop-in that makes its start depend on a volume that does not exist yet', () => {
  const script = scratchHost(templateDesign('glusterfs'), 'kolab1', '').script('15-files.sh');
  const events = script.match(/dscreate from-file|put_file \S*dirsrv@kolab\.service\.d/g) ?? [];
  // The drop-ins for the storage, the directories, the timeout and stale locks, and the script of the latter.
  expect(events.map((text) => text.split(' ')[0])).toEqual(['dscreate', ...Array(5).fill('put_file')]);
});
