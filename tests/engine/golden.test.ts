import { describe, expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { findingsAsText } from '../../src/formats/findings/printFindings.ts';
import { iscsi } from '../../src/templates/production/iscsi.ts';
import { postgresql } from '../../src/templates/production/postgresql.ts';
import { recoverySite } from '../../src/templates/production/recoverySite.ts';

/**
 * Files whose every line decides over data: one host's share, as all hosts of a kind have the like, and the scripts that look
 * for what is in the way, and make storage.
 */
const DECISIVE =
  /^(hosts\/(alice|kolab1|gluster1|nas1)\/etc\/(drbd\.d\/.*|corosync\/.*|multipath\.conf|fstab|exports|lvm\/.*)|hosts\/charlie\/etc\/drbd\.d\/takeover\.sh|runbook\/93-.*|cluster\/mkfs\.sh|gluster\/setup-.*\.sh|runbook\/(00|30|35)-.*\.sh)$/;

describe.each([...engine.templates, postgresql, iscsi, recoverySite].map((one) => [one.id, one] as const))(
  'example %s',
  (id, template) => {
    const design = engine.startFrom(template);
    const golden = (name: string): string => `../golden/${id}/${name}`;

    test('is this design', async () => {
      await expect(printDesign(design)).toMatchFileSnapshot(golden('design.quorate.json'));
    });

    test('has these findings', async () => {
      const text = findingsAsText(engine.analyze(design).findings, { fileName: 'design.quorate.json' });
      await expect(text).toMatchFileSnapshot(golden('findings.txt'));
    });

    test('writes these decisive files', async () => {
      const files = generator.configs(engine.analyze(design)).filter(({ path }) => DECISIVE.test(path));
      expect(files.length).toBeGreaterThan(0);
      for (const { path, lines } of files) {
        await expect(lines.map((line) => `${line.text}\n`).join('')).toMatchFileSnapshot(golden(path));
      }
    });
  },
);
