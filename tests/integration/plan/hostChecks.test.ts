// What the functions of a plan find on a host, with real files and mounts.
import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import planFunctions from '../../../src/bundle/plan/library/plan.sh?raw';
import commonFunctions from '../../../src/bundle/runbook/library/common.sh?raw';
import { PLAN_LAB_TOOLS } from '../../hosts/planLab.ts';
import { hasTools } from '../hasTools.ts';

/** Runs a script in an empty /mnt of its own. `tell` prints whether a command succeeds. */
function run(script) {
  const input = `allow_starts() { :; }; cibadmin() { false; }
${commonFunctions}${planFunctions}
set -euo pipefail; mount -t tmpfs test /mnt; cd /mnt
tell() { if ("$@") &>/dev/null; then printf 'yes '; else printf 'no '; fi; }
${script}`;
  const { stdout, stderr } = spawnSync('unshare', ['--map-root-user', '--mount', 'bash'], { input, encoding: 'utf8' });
  return (stdout + stderr).trim();
}

describe.skipIf(!hasTools(...PLAN_LAB_TOOLS))('on a host', () => {
  test('a bind mount that the design lacks is found', () => {
    const script = `mkdir a b; mount -t tmpfs a a; mkdir a/www; tell need_no_other_mounts /mnt/a
mount --bind a/www b; tell need_no_other_mounts /mnt/a; tell need_no_other_mounts /mnt/a /mnt/b`;
    expect(run(script)).toBe('yes no yes');
  });

  test('a copy must be whole and current, and may be a move', () => {
    const steps = ['mkdir a; echo 1 >a/f', 'mkdir b', 'cp -a a/f b', 'echo 2 >>a/f', 'mv a/f b; rmdir a'];
    expect(run(steps.map((step) => `${step}; tell has_copy /mnt /mnt/a /mnt/b`).join('\n'))).toBe('no no yes no yes');
  });

  test('a plan outdates the bundle that has run, and a plan back restores it', () => {
    const script = `STATE=/mnt/state DESIGN=d PHASE=80-verify.sh; mkdir -p a b state/d state/.plans/{1,2}
for name in a b; do echo "$name  design.quorate.json" >$name/MANIFEST.sha256; done
(cd a && sha256sum MANIFEST.sha256) >state/d/70-clients.sh
both() { BUNDLE=a tell is_outdated; BUNDLE=b tell after 70-clients.sh "$HOST"; }
is_dry_run() { false; }
both; TARGET_SUM=b outdate_bundles state/.plans/1/complete; touch -d yesterday state/.plans/1/complete
both; BUNDLE=b tell is_outdated; TARGET_SUM=a outdate_bundles state/.plans/2/complete; BUNDLE=a tell is_outdated`;
    expect(run(script)).toBe('no no yes yes no no');
  });
});
