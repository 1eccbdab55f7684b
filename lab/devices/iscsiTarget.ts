import type { ChildProcess } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Lun, SanArray, SanController } from '../../src/kinds/san/index.ts';
import { initiatorsOf } from '../../src/kinds/san/model/sanPaths.ts';
import { wwidOf } from '../../src/kinds/san/model/wwidOf.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { attempt, run, startDaemon, waitFor } from '../support/system.ts';
import { storageFolder } from './storageFolder.ts';

/** Serves the LUNs of all arrays with tgt. */
export async function startIscsiTarget(
  plan: LabPlan,
  runFolder: string,
  password: string,
): Promise<readonly ChildProcess[]> {
  const { index } = plan.analysis;
  const arrays = index.all(SanArray);
  if (arrays.length === 0) return [];
  const portals = index.all(SanController).map(({ port }) => `portal=${port.includes(':') ? `[${port}]` : port}:3260`);
  await run(['mkdir', '-p', '/run/tgtd']);
  const daemon = startDaemon(['tgtd', '--foreground', '--iscsi', portals.join(',')], join(runFolder, 'tgtd.log'));
  await waitFor('tgtd', 30, async () => (await attempt(['tgtadm', '--mode', 'sys', '--op', 'show'])).ok);
  const users = await chapUsers(plan, runFolder);
  for (const user of users) await tgtadm('account', 'new', '--user', user, '--password', password);
  for (const [at, array] of arrays.entries()) {
    const target = ['--tid', String(at + 1)];
    await tgtadm('target', 'new', ...target, '--targetname', array.targetName);
    const luns = index.by(Lun, 'arrayId', array.id);
    for (const lun of luns) {
      const file = join(storageFolder(runFolder), `lun-${at}-${lun.number}.img`);
      // In tgt, LUN 0 is the controller. The hosts identify a LUN by its WWID, whose first digit is the identifier type.
      const unit = [...target, '--lun', String(lun.number + 1)];
      await run(['truncate', '--size', String(lun.size), file]);
      await tgtadm('logicalunit', 'new', ...unit, '--backing-store', file);
      await tgtadm('logicalunit', 'update', ...unit, '--params', `scsi_id=${wwidOf(lun).slice(1)}`);
    }
    for (const user of array.authentication === 'none' ? [] : users) {
      await tgtadm('account', 'bind', ...target, '--user', user);
    }
    for (const name of new Set(luns.flatMap((lun) => initiatorsOf(index, lun)).map(({ wwn }) => wwn))) {
      await tgtadm('target', 'bind', ...target, '--initiator-name', name);
    }
  }
  return [daemon];
}

function tgtadm(mode: string, operation: string, ...args: string[]): Promise<string> {
  return run(['tgtadm', '--lld', 'iscsi', '--mode', mode, '--op', operation, ...args]);
}

/** The CHAP usernames with which the bundle logs in. */
async function chapUsers({ guests }: LabPlan, runFolder: string): Promise<ReadonlySet<string>> {
  const files = guests.map(({ hostName }) => join(runFolder, 'bundle/hosts', hostName, 'etc/iscsi/iscsid.conf'));
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8').catch(() => '')));
  return new Set(texts.flatMap((text) => /^node\.session\.auth\.username = (.+)$/m.exec(text)?.[1] ?? []));
}
