import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { change, onTarget, template } from '../rules/designs.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost, type ShellResult } from '../support/scratchHost.ts';

const DROP_IN = 'etc/systemd/system/cyrus-imapd.service.d/quorate-timeout.conf';

/** Runs the step on a host whose unit has the limit `own`, and `extended` once it has the drop-in. */
function runWith(own: string, extended: string): ShellResult & { readonly dropIn: string | undefined } {
  const host = scratchHost(
    onTarget('sles-15', 'drbd-single-primary')(),
    'bob',
    `systemctl() {
  if [ "$1" = daemon-reload ]; then [ -e ${DROP_IN} ] && touch reloaded
  elif [ -e reloaded ]; then echo 'TimeoutStartUSec=${extended}'
  else echo 'TimeoutStartUSec=${own}'; fi
}`,
  );
  const result = host.run(host.movedSteps('15-files.sh', /Allow cyrus-imapd/));
  const path = join(host.root, DROP_IN);
  return { ...result, dropIn: existsSync(path) ? readFileSync(path, 'utf8') : undefined };
}

test.each(['1min 30s', '4min 59s 900ms', '500ms'])('a start timeout of %s is extended', (own) => {
  expect(runWith(own, '5min')).toMatchObject({ status: 0, dropIn: '[Service]\nTimeoutStartSec=300\n' });
});

test.each(['5min', '15min', '1h', '2d', 'infinity'])('a start timeout of %s is kept', (own) => {
  expect(runWith(own, '5min')).toMatchObject({ status: 0, dropIn: undefined });
});

test('the runbook stops if a later drop-in overrides the timeout', () => {
  const { status, output } = runWith('10s', '10s');
  expect(output).toContain('another drop-in');
  expect(status).toBe(1);
});

const limitsOf = (design: Design): readonly string[] =>
  [
    ...scratchHost(design, '', '')
      .script('15-files.sh')
      .matchAll(/^ +need_start_timeout (.*)$/gm),
  ].map(([, words]) => words!);

test('Pacemaker, drbd-reactor and manual switchover get the same limits, and drbd-reactor one for its agents', () => {
  const pacemaker = limitsOf(template('drbd-single-primary')());
  expect(pacemaker).toContain('mariadb.service 300');
  expect(limitsOf(change('drbd-single-primary', { 'cluster-kolab': null })())).toEqual(pacemaker);
  const reactor = limitsOf(reactorTieBreakerDesign());
  expect(reactor).toEqual(expect.arrayContaining(['cyrus-imapd.service 300', 'ocf.rs@.service 60']));
});
