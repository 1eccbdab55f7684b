import type { Locator } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { countActions } from './support/countActions.ts';
import { titleOf } from './support/gestures.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** Starts an empty design in the Kolab look, and counts the actions from then on. */
async function startInKolabLook(workbench: Workbench): Promise<() => Promise<number>> {
  await workbench.startEmpty();
  await workbench.chooseKolabLook();
  return countActions(workbench.page);
}

/** Expects exactly these frames, boxes and arrows, by their spoken labels without sizes and findings. */
async function expectFigure(workbench: Workbench, figure: Record<'group' | 'box' | 'arrow', string[]>): Promise<void> {
  await workbench.diagramDrawn();
  for (const [kind, labels] of Object.entries(figure)) {
    const items = workbench.figure().locator(`[data-kind="${kind}"]`);
    const found = await items.evaluateAll((all) => all.map((item) => item.getAttribute('aria-label') ?? ''));
    expect(found.map((label) => label.replace(/, (\d+ GiB|has .*)/g, '')).sort()).toEqual(labels.toSorted());
  }
}

const osDisks = (...hosts: string[]): string[] => hosts.map((host) => `OS Disk, read-write, in ${host}`);
const REPLICATION = 'One-Way Replication, Data Disk to Data Disk';

test.describe('Kolab’s figures are drawn in the Kolab look', () => {
  test('master and slave in at most 8 actions @full', async ({ workbench }) => {
    const actions = await startInKolabLook(workbench);
    const { drop, link } = sketcher(workbench);
    for (const host of ['alice', 'bob']) {
      await drop('server');
      await drop('disk-data', `${host}, Server`);
    }
    await link('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
    await expectFigure(workbench, {
      group: ['alice, Master, active', 'bob, Slave, passive'],
      box: [...osDisks('alice', 'bob'), 'Data Disk, read-write, in alice', 'Data Disk, no access, in bob'],
      arrow: [REPLICATION],
    });
    expect(await actions()).toBeLessThanOrEqual(8);
  });

  test('the cross-link in at most 14 actions @full', async ({ workbench }) => {
    const actions = await startInKolabLook(workbench);
    const { drop, link } = sketcher(workbench);
    const disk = (host: string, at: number): Locator =>
      workbench.box(new RegExp(`^Data Disk, Disk in ${host}`)).nth(at);
    for (const host of ['alice', 'bob']) {
      await drop('server');
      await drop('disk-data', `${host}, Server`);
      await drop('disk-data', `${host}, Server`);
    }
    await link(disk('alice', 0), disk('bob', 0));
    await link(disk('bob', 1), disk('alice', 1));
    await drop('service-ldap', disk('alice', 0));
    await drop('service-imap', 'bob, Server');
    await link('IMAP, Service', disk('bob', 1));
    const dataDisks = ['alice', 'bob'].flatMap((host) => [
      `Data Disk, read-write, in ${host}`,
      `Data Disk, no access, in ${host}`,
    ]);
    await expectFigure(workbench, {
      group: ['alice, Master for r0, active', 'bob, Master for r1, active'],
      box: [...osDisks('alice', 'bob'), ...dataDisks, 'LDAP, running', 'IMAP, running'],
      arrow: [REPLICATION, REPLICATION, 'LDAP to Data Disk', 'IMAP to Data Disk'],
    });
    expect(await actions()).toBeLessThanOrEqual(14);
  });

  test('GlusterFS in at most 20 actions @full', async ({ workbench }) => {
    const actions = await startInKolabLook(workbench);
    const { drop, link, move } = sketcher(workbench);
    const [nodes, clients] = [
      ['alice', 'bob'],
      ['charlie', 'server-4'],
    ];
    await drop('gluster-volume');
    await workbench.page.getByRole('menuitem', { name: /^Add an empty/ }).click();
    for (const host of nodes) {
      await drop('server');
      await move(`${host}, Server`, 'GlusterFS, GlusterFS pool');
      await drop('disk-data', `${host}, Server`);
    }
    await link('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
    await drop('cluster');
    for (const host of clients) {
      await drop('server', 'Cluster 1, Cluster');
      await drop('mount', `${host}, Server`);
      await link(`/srv/volume, Mount in ${host}`, 'GlusterFS, GlusterFS pool');
    }
    await expectFigure(workbench, {
      group: [
        'GlusterFS',
        'Cluster 1',
        ...nodes.map((host) => `${host}, in GlusterFS`),
        ...clients.map((host) => `${host}, in Cluster 1`),
      ],
      box: [
        ...osDisks(...nodes, ...clients),
        ...nodes.map((host) => `Data Disk, read-write, in ${host}`),
        ...clients.map((host) => `/srv/volume, read-write, in ${host}`),
      ],
      arrow: ['Data Disk to Data Disk', '/srv/volume to GlusterFS', '/srv/volume to GlusterFS'],
    });
    expect(await actions()).toBeLessThanOrEqual(20);
  });
});

/** Downloads the bundle, and returns the text of the files whose paths match. */
async function downloadBundle(workbench: Workbench): Promise<(path: RegExp) => string> {
  const { page } = workbench;
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  await page.getByRole('banner').getByRole('button', { name: 'Hosts', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Download bundle…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Download bundle' });
  const zip = await workbench.download(() => dialog.getByRole('button', { name: /^Download/ }).click());
  const files = Object.entries(unzipSync(zip.bytes));
  return (pattern) => files.flatMap(([path, bytes]) => (pattern.test(path) ? strFromU8(bytes) : [])).join('\n');
}

test.describe('from an empty design to the bundle', () => {
  for (const [transport, initiator] of [
    ['iSCSI', /InitiatorName=iqn\.2024-05\.org\.example:bob/],
    ['Fibre Channel', /21:00:00:24:ff:00:00:04/],
  ] as const) {
    test(`a SAN over ${transport} @full`, async ({ workbench }) => {
      await workbench.startEmpty();
      const { drop, link } = sketcher(workbench);
      await drop('cluster');
      for (let count = 0; count < 2; count += 1) await drop('server', 'Cluster 1, Cluster');
      await drop('san-array');
      await workbench.part(testIds.inspector).getByLabel('Transport').selectOption({ label: transport });
      await drop('lun', 'SAN Array, SAN array');
      await link('LUN 0, LUN', 'Cluster 1, Cluster');
      await drop('service-imap', 'LUN 0, LUN');
      const textOf = await downloadBundle(workbench);
      expect(textOf(/hosts\/bob\/etc\/multipath/)).toContain('data0');
      expect(textOf(/cluster\/.*\.xml$/)).toMatch(/value="\/srv\/data0"[^]*cyrus-imapd/);
      expect(textOf(/initiatorname|zoning/)).toMatch(initiator);
    });
  }

  test('a NAS with two web servers @full', async ({ workbench, page }) => {
    await workbench.startEmpty();
    const { box, drop, link } = sketcher(workbench);
    await drop('server');
    await drop('filer');
    await link('alice, Server', 'NAS, NAS filer');
    await drop('service-web', 'alice, Server');
    const title = await titleOf(box('alice, Server'));
    await page.mouse.click(title.x, title.y);
    await page.keyboard.press('ControlOrMeta+d');
    await expect(workbench.box(/^Web, Service/)).toHaveCount(2);
    const textOf = await downloadBundle(workbench);
    expect(textOf(/hosts\/.*fstab/).match(/nas1:\/export\/data\s+\/srv\/data/g)).toHaveLength(2);
  });
});

test('a link with two meanings asks, and Esc changes nothing', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const { drop, link } = sketcher(workbench);
  await drop('server');
  const menu = page.getByRole('menu', { name: 'Choose what to do' });
  await link('Data Disk, Disk in bob', 'charlie, Server');
  await expect(menu.getByRole('menuitem')).toHaveText([
    /^Add a replica of kolab on charlie/,
    /^Add a diskless tiebreaker/,
  ]);
  await workbench.expectAccessibleInAllLooks('[role="menu"]');
  await page.keyboard.press('Escape');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Add a server');
  await link('Data Disk, Disk in bob', 'charlie, Server');
  await menu.getByRole('menuitem', { name: /tiebreaker/ }).click();
  await expect(workbench.drawn(/Tiebreaker, in charlie/)).toBeVisible();
});

test('deleting a node says where its services went and what went with it', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  await page.keyboard.press('Delete');
  await expect(workbench.part(testIds.status)).toContainText(
    /Deleted alice\. Moved .*IMAP.* to bob\. Changed the role of kolab on bob from Secondary to Primary\. Also deleted: .*fence_alice/,
  );
  await expect(workbench.box(/^IMAP, Service in bob/)).toBeVisible();
});

test('an error without a fix leads to the field to fill in', async ({ workbench }) => {
  await workbench.startEmpty();
  const { drop } = sketcher(workbench);
  await drop('server');
  await drop('service-custom', 'alice, Server');
  await workbench.clickCard(/^alice/);
  await workbench.openTab('Findings');
  await workbench
    .finding('common/service-setting-malformed')
    .getByRole('button', { name: 'Edit “systemd unit”' })
    .click();
  await expect(workbench.part(testIds.inspector).getByLabel('systemd unit')).toBeFocused();
});
