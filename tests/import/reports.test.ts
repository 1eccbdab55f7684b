import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulateDesign } from '#api/simulateDesign.ts';
import { textOf } from '#bundle/files/configFragment.ts';
import { patchElement } from '#core/edits/edit.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { importFiles } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

function read(name: string, omitted = '') {
  const files = readdirSync(sharedPath('cases/reports', name)).filter(
    (file) => !['check', 'EXPECTED.md', omitted].includes(file),
  );
  const { design, remarks } = importFiles(
    Object.fromEntries(files.map((file) => [file, readFileSync(sharedPath('cases/reports', name, file), 'utf8')])),
  );
  return {
    design,
    report: remarks.map(({ message }) => message).join('\n'),
    findings: () =>
      findingsOf(design)
        .map(({ severity, ruleId, message }) => `${severity} ${ruleId}: ${message}`)
        .join('\n'),
  };
}

describeShared('cases from public reports', ['cases/reports'], () => {
  test('the edit of an export to a subnet reaches the CIB', () => {
    const design = withValuesEntered(read('bundle-ignores-edit-of-export').design);
    const edited = patchElement(design, elementsOf(design, 'export')[0].id, { rootSquash: 'root_squash' });
    const cib = textOf(generator.configs(engine.analyze(edited)).find(({ path }) => path === 'cluster/cib.xml')!.lines);
    expect(cib.match(/[\w,]*root_squash/g)).toEqual(['rw,root_squash']);
  });

  test('a diskless primary is reported, and is not taken for a tiebreaker', () => {
    const { design, report, findings } = read('diskless-primary-told-as-no-primary');
    expect(report).toContain('oak is a diskless primary');
    expect(findings()).not.toMatch(/drbd\/(?:no-primary|tie-breaker)|^error/m);
    expect(simulateDesign(design, { fail: [] }).report).toMatch(/primary.*\(assumed\)/);
  });

  test('the simulation explains why last_man_standing does not keep the last node', () => {
    const { design } = read('last-man-standing-without-effect');
    expect(simulateDesign(design, { fail: ['ash', 'elm'] }).report).toMatch(
      /last_man_standing .* without auto_tie_breaker/,
    );
  });

  test('the NFS daemon needs the filesystem with its state', () => {
    const findings = read('nfs-server-not-tied-to-its-state').findings();
    expect(findings).toContain('No colocation ties daemon to files');
    expect(findings).toContain('No mandatory order starts daemon after files');
  });

  test.each(['no file', 'status.txt'])('unmatched node names give one pair, with %s left out', (omitted) => {
    const { design, report, findings } = read('node-names-double-the-servers', omitted);
    expect(elementsOf(design, 'server')).toHaveLength(2);
    expect(report).toContain('ash and elm could not be matched with the cluster nodes ashhb and elmhb');
    expect(report).not.toMatch(/No given file defines|Another cluster/);
    expect(findings()).not.toMatch(/^error/m);
  });

  test('a quoted section is listed, and the resource is imported', () => {
    const { design, report } = read('quoted-section-blocks-the-import');
    expect(elementsOf(design, 'drbd-resource')).toHaveLength(1);
    expect(report).toMatch(/"net" .* excerpt/);
  });

  test('remove-brick leaves the peers in the pool', () => {
    const findings = read('remove-brick-removes-peers').findings();
    expect(findings).toContain('gluster/no-copies');
    expect(findings).not.toContain('gluster/too-few-peers');
  });

  test('two paths with similar addresses are reported', () => {
    expect(read('two-paths-in-one-subnet').report).toContain('If they share a subnet');
  });
});
