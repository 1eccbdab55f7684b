import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { TargetOs } from '../../src/core/model/design.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { scratchHost, type ScratchHost, type ShellResult } from '../support/scratchHost.ts';

/** Like a packaged file, it enables services whose programs are in other packages. */
const PACKAGED = `# Example
START {
  repair cmd="not-a-service -r"
}
SERVICES {
  mail\tcmd="imapd -U 5" listen="1143"
  #secure cmd="pop3d -s" listen="1995"
  fetch\tcmd="pop3d -U 5" listen="1110"
  news cmd=nntpd listen="1119"
  shell cmd="/bin/sh" listen="1999"
}
EVENTS {
  tidy cmd="not-a-service" period=10
}
`;

const MOCKS = `dpkg-query() {
  if [ "$1" = -L ]; then printf '%s\\n' "$PWD/usr/lib/cyrus" "$PWD/usr/lib/cyrus/bin/imapd"; else echo " ./cyrus.conf ${createHash('md5').update(PACKAGED).digest('hex')}"; fi
}
rpm() {
  if [ "$1" = -ql ]; then dpkg-query -L; else cmp -s cyrus.conf packaged || { echo 'S.5....T.  c ./cyrus.conf' && return 1; }; fi
}`;

describe.each<TargetOs>(['debian-12', 'el-9'])('Cyrus on %s', (targetOs) => {
  function hostWith(conf: string, programs: readonly string[]): ScratchHost {
    const host = scratchHost({ ...templateDesign('drbd-single-primary'), targetOs }, 'bob', MOCKS);
    host.redirect('/etc/cyrus.conf', './cyrus.conf');
    host.put('packaged', PACKAGED);
    host.put('cyrus.conf', conf);
    for (const program of programs) host.put(`usr/lib/cyrus/bin/${program}`, '');
    return host;
  }
  const run = (host: ScratchHost, file: string): ShellResult =>
    host.run(host.steps(file, /Cyrus/).replaceAll('/etc/cyrus.conf', './cyrus.conf'));
  const read = (host: ScratchHost, file = 'cyrus.conf'): string => readFileSync(join(host.root, file), 'utf8');

  test('services without a program are disabled in the packaged file, once', () => {
    const host = hostWith(PACKAGED, ['imapd']);
    expect(run(host, '80-verify.sh').status).toBe(1);
    expect([run(host, '15-files.sh').status, run(host, '15-files.sh').status]).toEqual([0, 0]);
    expect(read(host)).toBe(PACKAGED.replace('  fetch', '#  fetch').replace('  news', '#  news'));
    expect(read(host, 'cyrus.conf.before-quorate')).toBe(PACKAGED);
    expect(run(host, '80-verify.sh').status).toBe(0);
  });

  test('services that are installed stay enabled', () => {
    const host = hostWith(PACKAGED, ['imapd', 'pop3d', 'nntpd']);
    expect([run(host, '15-files.sh').status, read(host)]).toEqual([0, PACKAGED]);
  });

  test('a file that an administrator has edited is not changed, and the fault is named', () => {
    const own = PACKAGED.replace('1143', '143');
    const host = hostWith(own, ['imapd', 'nntpd']);
    const { status, output } = run(host, '15-files.sh');
    expect([status, read(host)]).toEqual([1, own]);
    expect(output).toMatch(/not installed: fetch \(line 8, \S+\/pop3d\)\. Install/);
  });
});
