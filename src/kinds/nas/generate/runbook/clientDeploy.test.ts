import { describe, expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { joinDeployments, type Deployment } from '#bundle/runbook/deployment.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { Export } from '../../model/elements.ts';
import { deploy } from './index.ts';

const nas = template('nas');
const exportIds = Object.values(nas().elements).flatMap(({ id, type }) => (type === Export.type ? [id] : []));
/** The template with the same fields for all exports. */
const withExports = (fields: Partial<Export>): Design =>
  change('nas', Object.fromEntries(exportIds.map((id) => [id, fields])))();

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

const checksOf = (design: Design): string =>
  deployed(design)
    .steps.filter(({ phase }) => phase === 'verify')
    .map(({ check }) => check)
    .join('\n');

test('a given filer has to answer before anything is changed, on every server that may mount it', () => {
  const step = deployed(nas()).steps.find(({ phase }) => phase === 'preflight');
  expect(step?.hostIds).toEqual(['server-kolab1', 'server-kolab2']);
  expect(step?.run).toMatch(/\/dev\/tcp\/[\d.]+\/2049/);
});

describe('a mount is verified at the end', () => {
  test.each<[string, Partial<Export>, string]>([
    ['its version', { version: '4.2' }, 'vers=4\\.2'],
    ['the older type of NFS 3', { version: '3' }, ' nfs &&'],
    ['that it waits', { recovery: 'hard' }, '(^|,)hard(,|$)'],
    ['that root may write', { rootSquash: 'no_root_squash' }, 'test_write'],
  ])('%s', (_, fields, said) => {
    expect(checksOf(withExports(fields))).toContain(said);
  });

  test('but not written to if root is squashed', () => {
    expect(checksOf(withExports({ rootSquash: 'root_squash' }))).not.toContain('test_write');
  });
});

test.each<[Export['version'], boolean]>([
  ['3', true],
  ['4.2', false],
])('NFS %s wants its lock helper: %s', (version, does) => {
  const titles = deployed(withExports({ version })).steps.map(({ title }) => title);
  expect(titles.includes('Start rpc.statd for NFSv3 locking')).toBe(does);
});

test('the page of manual steps has the lines of exports(5)', () => {
  const text = deployed(withExports({ version: '3' }))
    .sections.flatMap(({ lines }) => lines.map((line) => line.text))
    .join('\n');
  expect(text).toMatch(/- \[ \] Export `\/\S+ kolab1\(/);
  expect(text).toContain('111 (rpcbind)');
});

test('a clustered server that squashes root creates the directories of the services', () => {
  const stepsOf = (design: Design): string =>
    deployed(design)
      .steps.map(({ run }) => run)
      .join('\n');
  expect(stepsOf(kernelNfsOnDrbd())).toContain('mkdir -p --mode=1777 /srv/nfs/www/kolab\n');
  expect(stepsOf(change(kernelNfsOnDrbd, { 'export-www': { rootSquash: 'no_root_squash' } })())).not.toContain('1777');
});

describe('clients unmount during the teardown', () => {
  const endOf = (design: Design): string =>
    generator
      .configs(engine.analyze(design))
      .flatMap(({ path, lines }) => (path === 'runbook/99-teardown.md' ? lines.map(({ text }) => text) : []))
      .join('\n');

  test('before the servers of the design stop: their services first, then their mounts', () => {
    expect(endOf(kernelNfsOnDrbd())).toMatch(
      /web1# systemctl disable --now apache2\n[^]*web2# umount \/srv\/www && chattr -i \/srv\/www\n[^]*## Cluster nfs/,
    );
  });

  test('of a given filer when the cluster has stopped what uses it', () => {
    const page = endOf(nas());
    expect(page).toMatch(/## Cluster kolab\n[^]*kolab2# umount \/srv\/kolab && chattr -i \/srv\/kolab\n/);
    expect(page).not.toMatch(/NFS clients|not managed by a cluster/);
  });
});
