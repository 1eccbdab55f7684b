import { describe, expect, test } from 'vitest';
import { loadInput } from '#api/loadInput.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { hasBadge } from '#diagram/model/badges.ts';
import { engine } from '#engine/engine.ts';
import { caseText } from '../support/caseDesigns.ts';
import { startEditor } from '../support/editor.ts';

const read = (name: string) => loadInput(caseText(`${name}.quorate.json`));

const findingsOf = (name: string) =>
  engine.analyze(read(name)).findings.filter(({ severity, waived }) => severity !== 'info' && waived === undefined);

describe('combined parts', () => {
  test.each([
    ['bmc-address-twice', 'error cluster/bmc-used-twice'],
    ['one-bmc-two-nodes', 'error cluster/bmc-used-twice'],
    ['sbd-on-drbd', 'error cluster/sbd-disk-depends-on-cluster'],
    ['quorum-device-at-data-site', 'warning cluster/quorum-device-shares-fate'],
    ['fence-address-is-virtual-ip', 'error cluster/fence-device-address-taken'],
    ['two-services-one-port', 'warning common/port-used-twice'],
    ['volume-group-name-twice', 'error san/volume-group-duplicate'],
    ['disk-and-its-partition', 'error common/device-duplicate'],
  ])('%s gets the %s, and its valid neighbor nothing', (name, finding) => {
    expect(findingsOf(`invalid/${name}`).map(({ severity, ruleId }) => `${severity} ${ruleId}`)).toContain(finding);
    expect(findingsOf(`invalid/${name}.valid`)).toEqual([]);
  });

  test('two sites that share a DRBD resource get one error, and a warning about Berlin', () => {
    const findings = findingsOf('drawing/two-sites-linked');
    expect(findings.filter(isBlocking).map(({ ruleId }) => ruleId)).toEqual(['cluster/two-cluster-managers']);
    expect(findings.map(({ message }) => message).join()).toMatch(/The loss of Berlin stops Database.* at Amsterdam/);
  });

  test('the link that leads there is refused', () => {
    expect(startEditor(read('drawing/two-sites')).whyNotLink('r0/0', 'Cluster 2')).toMatch(/Two clusters would write/);
  });

  test('missing unit names block the bundle, but are to do and have no badge', () => {
    const errors = findingsOf('drawing/seafile').filter(isBlocking);
    expect(errors.map((one) => [one.field, isToDo(one), hasBadge(one)])).toEqual(Array(4).fill(['unit', true, false]));
  });
});
