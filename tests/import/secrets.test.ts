import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bundle, load, render } from '../../src/api/index.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { hasSourceText, keptValuesOf, removeSourceText } from '../../src/engine/keptValues.ts';
import { printDesignLink, readDesignLink } from '../../src/formats/link/designLink.ts';
import { removeSecrets } from '../../src/secrets/removeSecrets.ts';
import { withoutHang } from '../support/withoutHang.ts';
import { completed } from './completed.ts';
import { elementsOf } from './findingsOf.ts';
import {
  allPlantedParameters,
  CARRIERS,
  FILTERED_LINES,
  MARK,
  NEIGHBOR,
  ORDINARY_LINES,
  plantedHostFiles,
  plantedParameter,
} from './plantedSecrets.ts';
import { editedFiles } from './editedFiles.ts';
import { importedCluster, importFiles } from './runningCluster.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';

const leaksIn = (text: string): string[] =>
  [...text.matchAll(new RegExp(MARK, 'g'))].map(({ index }) => text.slice(Math.max(0, index - 60), index + 20));

describe('the filter', () => {
  test.each(ORDINARY_LINES)('keeps %s', (line) => {
    expect(removeSecrets(line)).toEqual({ text: line, secrets: [] });
  });

  test.each(FILTERED_LINES.map(([line, left]) => ({ line, left })))('leaves $left', ({ line, left }) => {
    expect(removeSecrets(line).text).toBe(left);
  });

  test('reports the line of each secret', () => {
    expect(removeSecrets('a\np password="a \\\n b" \\\n url=x://u:p@h\n  key: k').secrets).toEqual([
      { name: 'password', line: 2 },
      { name: 'password in a URL', line: 4 },
      { name: 'key', line: 5 },
    ]);
  });

  test.each(
    sample(
      ['"', "' ", '\\"', 'user=', 'password=a ', '//a:', '<nvpair ', '<nvpair a="\n', 'cred', '\\\n', ' ', '&quot;'],
      everyNth(2),
    ),
  )('does not hang on 1,000,000 characters of %j', (unit) => {
    const text = `x="${unit.repeat(1_000_000 / unit.length)}user=a:b"\npassword=${MARK}`;
    expect(withoutHang(() => removeSecrets(text)).text.includes(MARK)).toBe(false);
  });

  test('does not hang on a string that is never closed', () => {
    const text = `"${'\\"'.repeat(500_000)} password=${MARK}`;
    expect(withoutHang(() => removeSecrets(text)).text.includes(MARK)).toBe(false);
  });
});

describe('planted secrets', () => {
  test.each(Object.entries(CARRIERS))('in %s are in neither the design nor the report', async (_, carry) => {
    const others = importFiles(carry([])).secrets.length;
    await fc.assert(
      fc.property(plantedParameter, (parameter) => {
        const result = importFiles(carry([parameter]));
        const kept = keptValuesOf(result.design);
        expect(leaksIn(JSON.stringify([result, kept]))).toEqual([]);
        expect(result.secrets.length).toBeGreaterThan(others);
        expect(kept.filter(({ looksSecret }) => looksSecret)).toEqual([]);
        // A gluster command with a brace is left out, whatever else it contains.
        const isLeftOut = result.remarks.some(({ message }) => message.includes('needs a shell'));
        expect(JSON.stringify(kept).includes(NEIGHBOR)).toBe(parameter.value.includes(NEIGHBOR) && !isLeftOut);
      }),
      { numRuns: sampleRuns(150, 40) },
    );
  });

  test.each(sample(['cib', 'crmsh', 'pcs'] as const, everyNth(3)))(
    'in %s and the host files are in no image, link or bundle',
    async (format) => {
      await fc.assert(
        fc.property(allPlantedParameters, plantedHostFiles, async (parameters, hostFiles) => {
          const result = importFiles({ ...CARRIERS[format](parameters), ...hostFiles });
          const design = completed(result.design);
          const svg = await render(design, { format: 'svg', embed: true });
          const png = await render(design, { format: 'png', scale: 1, embed: true });
          const link = readDesignLink(printDesignLink(design));
          const files = await bundle(design);
          const exports = {
            report: JSON.stringify([result, keptValuesOf(design)]),
            design: printDesign(design),
            svg: svg + printDesign(load(svg)),
            png: Buffer.from(png).toString('latin1') + printDesign(load(png)),
            link: link.ok ? link.value : '',
            bundle: files.map(({ content }) => Buffer.from(content).toString()).join('\n'),
          };
          for (const [name, text] of Object.entries(exports)) {
            expect(text, name).toContain(NEIGHBOR);
            expect(leaksIn(text), name).toEqual([]);
          }
        }),
        { numRuns: sampleRuns(2), endOnFailure: true },
      );
    },
  );
});

test('the inline key of Corosync is reported, and is no extra option', () => {
  const { design, secrets, remarks } = importFiles(
    editedFiles({ 'corosync.conf': [['version: 2', `version: 2\n  key: ${MARK}\n  token: 5000\n  netmtu: 1400`]] }),
  );
  expect(secrets).toContainEqual({ place: 'corosync.conf:3', message: 'The secret "key" was removed.' });
  expect(remarks).toContainEqual({ place: 'corosync.conf:3', message: expect.stringContaining('authkey') });
  expect(elementsOf(design, 'cluster')[0].extraCorosyncOptions).toEqual([
    { section: 'totem', name: 'netmtu', value: '1400' },
  ]);
  expect(leaksIn(printDesign(design))).toEqual([]);
});

describe('kept values', () => {
  test('are the parameters, extra options and mount options, with their lines', () => {
    const design = importedCluster({
      'crm.txt': [
        ['fstype=xfs', 'fstype=xfs options="noatime,logbufs=8"'],
        ['systemd:mariadb', 'ocf:site:app params password=a unlock=4711'],
      ],
      'corosync.conf': [['version: 2', 'version: 2\n  netmtu: 1400']],
    });
    expect(keptValuesOf(design).map(({ elementName, text, place }) => [elementName, text, place])).toEqual([
      ['forest', 'netmtu=1400', 'corosync.conf:3'],
      ['/srv/db', 'noatime,logbufs=8', 'crm.txt:6'],
      ['db', 'unlock=4711', 'crm.txt:8'],
    ]);
  });

  test('are none in a design that was not imported', () => {
    expect(engine.templates.flatMap(({ id }) => keptValuesOf(engine.fromTemplate(id)!))).toEqual([]);
  });

  describe('of a design that release 6cc7dd13 imported', () => {
    const text = readFileSync(new URL('../fixtures/imported-with-secrets.quorate.json', import.meta.url), 'utf8');
    const design = load(text);

    test('are still there, and those that look like a secret come first', () => {
      expect(JSON.parse(printDesign(design))).toEqual(JSON.parse(text));
      const kept = keptValuesOf(design);
      expect(kept.map(({ looksSecret }) => looksSecret)).toEqual(kept.map((value) => value.text.includes(MARK)));
      expect(kept.filter(({ isSourceLine }) => !isSourceLine).map((value) => value.text)).toEqual([
        'key=Zq7key',
        'user=app%Zq7mount',
        'options=--password Zq7option',
        'requirepass=Zq7name',
        'port=6379',
      ]);
      expect(kept.filter(({ isSourceLine }) => isSourceLine).map(({ place }) => place)).toEqual([
        'corosync.conf:3',
        'crm.txt:6',
        'crm.txt:8',
      ]);
    });

    test('lose their copies with the source lines, and the other findings stay', () => {
      const cleared = load(printDesign(removeSourceText(design)));
      expect([hasSourceText(design), hasSourceText(cleared)]).toEqual([true, false]);
      expect(printDesign(cleared).split(MARK)).toHaveLength(5);
      const findings = (one: Design): string[] => engine.analyze(one).findings.map(({ message }) => message);
      const onLines = findings(design).filter((message) => /^“Imported text” of .* holds a secret/.test(message));
      expect(onLines).toHaveLength(4);
      expect(findings(cleared)).toEqual(findings(design).filter((message) => !onLines.includes(message)));
    });
  });
});
