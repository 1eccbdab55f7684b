import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bootLinks, disableNewServices } from '../../scripts/debianPackages.mjs';

test('the services that an installation enabled are disabled, and all others stay as they were', () => {
  const etc = mkdtempSync(join(tmpdir(), 'quorate-etc-'));
  onTestFinished(() => rmSync(etc, { recursive: true }));
  const link = (path: string, target: string) => {
    mkdirSync(dirname(join(etc, path)), { recursive: true });
    symlinkSync(target, join(etc, path));
  };
  link('systemd/system/multi-user.target.wants/ssh.service', '/usr/lib/systemd/system/ssh.service');
  link('rc2.d/S01ssh', '../init.d/ssh');
  const before = bootLinks(etc);

  link('systemd/system/multi-user.target.wants/corosync.service', '/usr/lib/systemd/system/corosync.service');
  link('systemd/system/sockets.target.wants/rpcbind.socket', '/usr/lib/systemd/system/rpcbind.socket');
  link('systemd/system/iscsi.service', '/usr/lib/systemd/system/open-iscsi.service');
  link('systemd/system/masked.service', '/dev/null');
  link('rc2.d/S01corosync', '../init.d/corosync');

  expect(disableNewServices(etc, before)).toEqual([
    'corosync',
    'corosync.service',
    'open-iscsi.service',
    'rpcbind.socket',
  ]);
  const left = readdirSync(etc, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink())
    .map(({ parentPath, name }) => relative(etc, join(parentPath, name)));
  expect(left.sort()).toEqual([
    'rc2.d/K01corosync',
    'rc2.d/S01ssh',
    'systemd/system/masked.service',
    'systemd/system/multi-user.target.wants/ssh.service',
  ]);
});
