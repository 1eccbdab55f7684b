import { expect, test } from 'vitest';
import { bundleText } from '../field/inspect.ts';
import { extraClusterOptionsDesign, redfishDesign } from '../support/fencingDesigns.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import { extraOptionsDesign } from '../variants/drbdVariants.ts';

test('DRBD options are quoted and marked, and replace a generated option', () => {
  const text = bundleText(extraOptionsDesign(), /alice\/.*\.res$/);
  expect(text).toContain(String.raw`out-of-sync "logger \"out of sync\"; echo \\ }"; # extra option, not simulated`);
  expect(text).toContain('  startup {\n    wait-after-sb; #');
  expect(text.match(/ fence-peer .*/g)).toEqual([expect.stringContaining('--timeout 30')]);
});

test('Corosync options are marked, and replace a generated option', () => {
  const text = bundleText(extraClusterOptionsDesign(), /alice\/.*corosync\.conf$/);
  expect(text).toContain('    heuristics {\n      # extra option, not simulated\n      mode: sync\n');
  expect(text.match(/crypto_hash: .*/g)).toEqual(['crypto_hash: sha512']);
});

test.each([/cib\.xml$/, /pcs-setup\.sh$/, /crm-commands\.txt$/])('%s has properties and parameters, marked', (path) => {
  const properties = bundleText(extraClusterOptionsDesign(), path);
  expect(properties).toMatch(/cluster-recheck-interval(=|" value=")5min/);
  expect(properties).toContain('not simulated: cluster-recheck-interval, stonith-action');
  const parameters = bundleText(redfishDesign(), path);
  expect(parameters).toMatch(/fence_redfish[^]*ssl_insecure(=|" value=")1/);
  expect(parameters).toContain('fence_alice, not simulated: systems_uri, ssl_insecure');
});

test('volume options are quoted and marked', () => {
  const design = glusterDesign({
    form: 'replicate',
    bricks: 3,
    volume: { extraOptions: [{ name: 'user.a', value: 'b;c' }] },
  });
  expect(bundleText(design, /setup-gv0\.sh$/)).toContain("g volume set gv0 user.a 'b;c' # extra option, not simulated");
});
