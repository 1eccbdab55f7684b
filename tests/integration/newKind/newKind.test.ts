// The recipe "Add a kind" in docs/contributing/recipes.md, applied to a copy of the project.
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kindLists } from '../../../scripts/registerKinds.mjs';
import { isFull } from '../../support/full.ts';

const project = fileURLToPath(new URL('../../..', import.meta.url));

test('the lists of kinds follow the registry', () => {
  const folder = join(project, 'src/kinds');
  for (const [file, text] of kindLists(folder))
    expect(readFileSync(join(folder, file), 'utf8'), 'Run npm run kinds.').toBe(text);
});

// It builds the command again.
if (isFull)
  describe('a new kind with one folder and one line in the registry', () => {
    let copy = '';
    const read = (path: string) => readFileSync(join(copy, path), 'utf8');
    const quorate = (...args: string[]) =>
      spawnSync(process.execPath, ['dist/cli/quorate.js', ...args], { cwd: copy, encoding: 'utf8' });

    function writeHost(name: string, directory: string): void {
      mkdirSync(join(copy, name, 'hosts/web'), { recursive: true });
      writeFileSync(join(copy, name, 'hosts/web/fstab'), `archive:${directory} /srv/archive fuse.sshfs _netdev 0 0\n`);
    }

    beforeAll(() => {
      copy = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-kind-')));
      for (const path of [
        'src',
        'scripts',
        'package.json',
        'vite.cli.config.ts',
        'tsconfig.json',
        'tsconfig.base.json',
      ])
        cpSync(join(project, path), join(copy, path), {
          recursive: true,
          filter: (file) => !/\.test\.tsx?$/.test(file),
        });
      symlinkSync(join(project, 'node_modules'), join(copy, 'node_modules'), 'junction');
      const run = (...args: string[]) => execFileSync(process.execPath, args, { cwd: copy, stdio: 'pipe' });

      cpSync(join(project, 'tests/integration/newKind/sshfs'), join(copy, 'src/kinds/sshfs'), { recursive: true });
      const registry = [...JSON.parse(read('src/kinds/registry.json')), { id: 'sshfs', importRank: 7 }];
      writeFileSync(join(copy, 'src/kinds/registry.json'), JSON.stringify(registry));
      run('scripts/registerKinds.mjs');

      run('node_modules/vite/bin/vite.js', 'build', '--config', 'vite.cli.config.ts', '--configLoader', 'runner');
      writeHost('running', '/');
      writeHost('changed', '/data');
      quorate('import', 'running', '--target-os', 'debian-12', '-o', 'design.json');
    });
    afterAll(() => rmSync(copy, { recursive: true, force: true }));

    test('is imported', () => {
      const { versions, elements } = JSON.parse(read('design.json'));
      expect(versions.sshfs).toBe(1);
      expect(Object.values(elements)).toContainEqual(
        expect.objectContaining({ type: 'sshfs-share', hostName: 'archive', path: '/' }),
      );
    });

    test.each(['workbench', 'docs'])('is drawn in the %s style', (style) => {
      expect(quorate('render', 'design.json', '--format', 'svg', '--style', style).stdout).toContain(
        '>Share on archive<',
      );
    });

    test('is checked', () => {
      expect(quorate('check', 'design.json').stdout).toContain(
        'sshfs/root-exported\n  Share on archive exposes all files of its host.',
      );
    });

    test('is simulated and analyzed', () => {
      expect(quorate('simulate', 'design.json').stdout).toContain('/srv/archive (read-write)');
      expect(quorate('simulate', 'design.json', '--fail', 'Share on archive').stdout).toContain(
        '/srv/archive (no access)',
      );
      expect(quorate('analyze', 'design.json').stdout).toMatch(/Single points of failure: .*Share on archive/);
    });

    test('is bundled', () => {
      expect(quorate('bundle', 'design.json', '-o', 'bundle')).toMatchObject({ status: 0 });
      expect(read('bundle/hosts/web/etc/fstab')).toMatch(/^archive:\/\s+\/srv\/archive\s+fuse\.sshfs\s+_netdev/m);
      expect(read('bundle/runbook/10-packages.sh')).toContain('sshfs');
    });

    test('is compared', () => {
      expect(quorate('diff', 'design.json', 'running').stdout).toBe('No differences.\n');
      expect(quorate('diff', 'design.json', 'changed').stdout).toContain(
        'Directory is "/" in design.json and "/data" in changed',
      );
    });
  });
