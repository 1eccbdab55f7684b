import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { onThisSystem } from '../hosts/onThisSystem.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';
import { withFolderUntil, writeTextsTo } from '../support/writeBundle.ts';
import { variants } from '../variants/index.ts';
import { hasTools } from './hasTools.ts';
import { bundleFiles } from './offline/validateBundle.ts';
import { checkShared } from './sharedChecker.ts';

const DRBD = ['oracles', 'drbd', 'check-bundle-drbd.sh'] as const;
const SHARED = ['oracles', 'gluster', 'check-bundle-shared.sh'] as const;

const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  // As its waived finding gluster/replica-2-with-auto-quorum says. The variant with an arbiter survives.
  glusterfs: [
    'not ok  gluster/setup-gv0.sh: selftest gv0: a Replicate volume did not survive the loss of its first brick',
  ],
  // Postfix and the directory server begin as root on the share: the checker, which knows of Cyrus alone, warns of that.
  nas: ['kolab1', 'kolab2'].map(
    (client) => `warn    hosts/nas1/etc/exports: /export/kolab: no_root_squash for ${client}`,
  ),
};

const templates = variants.filter(({ id }) => engine.templates.some((template) => template.id === id));
const arbiter = variants.filter(({ id }) => id === 'gluster-arbiter');
const drbd = variants.filter(({ id }) => /^drbd-(9|8\.4|tie-breaker|three-replicas|metadata-apart)/.test(id));

describeShared('the checker of DRBD bundles', [join(...DRBD)], () => {
  test
    .skipIf(!hasTools('drbdadm', 'corosync', 'pcs', 'crm'))
    .each([...templates, ...drbd].map(({ title, design }) => [title, design] as const))(
    'finds no fault in %s',
    async (_title, design) => {
      await withFolderUntil(async (folder) => {
        writeTextsTo(folder, bundleFiles(onThisSystem(design())));
        // It takes commands of crmsh by their ending.
        const commands = join(folder, 'cluster/crm-commands.txt');
        if (existsSync(commands)) copyFileSync(commands, join(folder, 'cluster/crm-commands.crm'));
        const { faults, passed } = await checkShared(sharedPath(...DRBD), folder);
        expect(faults).toEqual([]);
        expect(passed).toBeGreaterThan(20);
      });
    },
  );
});

describeShared('the checker of shared storage bundles', [join(...SHARED)], () => {
  const lacksTools = !hasTools('glusterd', 'multipath', 'exportfs', 'iscsiadm', 'shellcheck');
  test.skipIf(lacksTools).each([...templates, ...arbiter].map(({ id, title, design }) => [title, id, design] as const))(
    'finds no fault in %s',
    async (_title, id, design) => {
      await withFolderUntil(async (folder) => {
        writeTextsTo(folder, bundleFiles(design()));
        const { faults, passed } = await checkShared(sharedPath(...SHARED), folder, '--no-lint', ...daemons(id));
        expect(faults).toEqual(EXPECTED[id] ?? []);
        expect(passed).toBeGreaterThan(20);
      });
    },
  );

  test.skipIf(lacksTools)('finds the fault that was put in', async () => {
    await withFolderUntil(async (folder) => {
      writeTextsTo(folder, bundleFiles(templateDesign('nas')));
      const fstab = join(folder, 'hosts/kolab1/etc/fstab');
      writeFileSync(fstab, readFileSync(fstab, 'utf8').replace('noatime', 'noatimes'));
      const { faults } = await checkShared(sharedPath(...SHARED), folder, '--no-lint', '--no-gluster');
      expect(faults.join('\n')).toContain("nfs(5) has no option 'noatimes'");
    });
  });
});

/** Only GlusterFS has daemons that the checker can start. */
function daemons(id: string): string[] {
  return id.startsWith('gluster') ? [] : ['--no-gluster'];
}
