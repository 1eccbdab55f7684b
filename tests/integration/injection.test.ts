import { describe, expect, test } from 'vitest';
import { HOSTILE } from '../injection/hostileTexts.ts';
import { writeEverywhere } from '../injection/writeEverywhere.ts';
import { change } from '../rules/designs.ts';
import { everyNth, isFull, sample } from '../support/full.ts';
import { variants } from '../variants/index.ts';
import { hasTools } from './hasTools.ts';
import { fastValidators, offlineValidators } from './offline/index.ts';
import { pcs } from './offline/pcs.ts';
import { shellcheck } from './offline/scripts.ts';
import { bundleFiles, validateFiles } from './offline/validateBundle.ts';

/** Together they have all types of elements that write into files. */
const GROUNDS = [
  'drbd-two-sites',
  'san',
  'nas',
  'glusterfs',
  'ha-nfs-ganesha',
  'reactor-tie-breaker',
  'iscsi-logical-volumes',
];
const chosen = variants.filter(({ id }) => GROUNDS.includes(id));

/** Each text on each ground. By default one text on every other ground, and only the fast tools. */
const cases = chosen.flatMap(({ id, design }, at) =>
  sample(Object.entries(HOSTILE), everyNth(Object.keys(HOSTILE).length, at * 3)).map(([what, text]) => ({
    what,
    text,
    id,
    design,
  })),
);
const judges = isFull ? offlineValidators : fastValidators;

const tools = [...new Set(offlineValidators.flatMap((judge) => judge.tools))];

describe.skipIf(!hasTools(...tools))(
  'every validator accepts a bundle with hostile texts in all fields that allow them',
  () => {
    test.each(sample(cases, everyNth(4)))('$what in $id', async ({ text, design }) => {
      const hostile = writeEverywhere(design(), text);
      expect(JSON.stringify(hostile).split(JSON.stringify(text).slice(1, -1)).length).toBeGreaterThan(10);
      expect(await validateFiles(bundleFiles(hostile), judges)).toEqual([]);
    });

    test('a dollar sign in extra options, for ShellCheck', async () => {
      const options = [{ name: 'user.a', value: '$b' }];
      const changes = {
        'floating-address-192-0-2-10': { metaOptions: options },
        'gluster-volume-gv0': { extraOptions: options },
      };
      const files = bundleFiles(change('glusterfs', changes)()).filter(
        ({ path, text }) => path.endsWith('.sh') && text.includes("$b'"),
      );
      expect(files.length).toBeGreaterThan(1);
      expect(await validateFiles(files, [shellcheck])).toEqual([]);
    });

    test("a cluster property of the user's own, for pcs", async () => {
      const changes = { 'cluster-kolab': { extraProperties: [{ name: 'owner', value: 'mail team' }] } };
      const files = bundleFiles(change('drbd-single-primary', changes)());
      expect(files.find(({ path }) => path === 'cluster/pcs-setup.sh')?.text).toContain('owner=mail team');
      expect(await validateFiles(files, [pcs])).toEqual([]);
    });
  },
);
