import { expect, test } from 'vitest';
import { template } from '#tests/rules/designs.ts';
import { tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { kernelNfsOnLun } from '#tests/support/nfsDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';

/** The patterns of each constraint type in one file format, with their meaning in a common notation. */
type Grammar = readonly (readonly [RegExp, string])[];

const CIB: Grammar = [
  [/<rsc_location id="\S+" rsc="(\S+)" node="(\S+)" score="(\S+)"\/>/g, '$1 on $2: $3'],
  [/<rsc_location id="\S+" rsc="(\S+)">\s*<rule [^>]*>\s*<expression [^>]*value="(\S+)"\/>/g, '$1 not promoted on $2'],
  [/<rsc_colocation id="\S+" rsc="(\S+)" with-rsc="(\S+)" score="INFINITY"\/>/g, '$1 with $2'],
  [/<rsc_colocation id="\S+" rsc="(\S+)" with-rsc="(\S+)" [^>]*with-rsc-role="Promoted"\/>/g, '$1 with promoted $2'],
  [/<rsc_order id="\S+" first="(\S+)" first-action="(\S+)" then="(\S+)" [^>]*>/g, '$2 $1, then start $3'],
];

const PCS: Grammar = [
  [/^pcs constraint location (\S+) prefers (\S+)=(\S+)$/gm, '$1 on $2: $3'],
  [/^pcs constraint location (\S+) avoids (\S+)=(\S+)$/gm, '$1 on $2: -$3'],
  [/^pcs constraint location (\S+) rule role=Promoted score=-INFINITY \S+ eq (\S+)$/gm, '$1 not promoted on $2'],
  [/^pcs constraint colocation add (\S+) with (\S+) INFINITY$/gm, '$1 with $2'],
  [/^pcs constraint colocation add (\S+) with Promoted (\S+) INFINITY$/gm, '$1 with promoted $2'],
  [/^pcs constraint order (\S+) (\S+) "then" start (\S+)$/gm, '$1 $2, then start $3'],
];

const CRM: Grammar = [
  [/^location \S+ (\S+) (\S+): (\S+)$/gm, '$1 on $3: $2'],
  [/^location \S+ (\S+) rule \S+ -INFINITY: \S+ eq (\S+)$/gm, '$1 not promoted on $2'],
  [/^colocation \S+ INFINITY: ([^\s:]+) ([^\s:]+)$/gm, '$1 with $2'],
  [/^colocation \S+ INFINITY: (\S+):Started (\S+):Promoted$/gm, '$1 with promoted $2'],
  [/^order \S+ (\S+):(\S+) (\S+):start$/gm, '$2 $1, then start $3'],
];

function constraintsIn(text: string, grammar: Grammar): readonly string[] {
  const said = grammar.flatMap(([pattern, words]) =>
    [...text.matchAll(pattern)].map(([found]) => found.replace(pattern, words)),
  );
  return said.toSorted();
}

test.each<[string, () => Design]>([
  ['one primary', template('drbd-single-primary')],
  ['two primaries', template('drbd-dual-primary')],
  ['a tie-breaker', tieBreakerDesign],
  ['NFS on a LUN', kernelNfsOnLun],
])('pcs and crm start services where, with and after what cib.xml does: %s', (_case, design) => {
  const files = generator.configs(engine.analyze({ ...design(), targetOs: 'debian-12' }));
  const textOf = (path: string): string =>
    (files.find((file) => file.path === path)?.lines ?? []).map(({ text }) => text).join('\n');
  const cib = textOf('cluster/cib.xml');
  const wanted = constraintsIn(cib, CIB);
  expect(wanted).toHaveLength(cib.match(/<rsc_\w+ id/g)?.length ?? 0);
  expect(constraintsIn(textOf('cluster/pcs-setup.sh'), PCS)).toEqual(wanted);
  expect(constraintsIn(textOf('cluster/crm-commands.txt'), CRM)).toEqual(wanted);
});
