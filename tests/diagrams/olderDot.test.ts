import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { caseText } from '../support/caseDesigns.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { importedDot, topologyOf } from './importedDot.ts';

async function imported(file: string) {
  const { design, problems } = await importedDot(caseText(`files/${file}`));
  expect(problems.filter((problem) => /^(node|edge|subgraph)/.test(problem))).toEqual([]);
  expect(engine.analyze(design).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  return { problems: problems.join('\n'), ...topologyOf(design) };
}

describe('exports of version 0.1.0', () => {
  test('two replica sets of three, with a note that arbiters are not shown', async () => {
    const { gluster, mounts, problems } = await imported('gluster-arbiters.docs.dot');
    const set = (disk: number): string =>
      [1, 2, 3].map((node) => `GlusterFS Node ${node}/Data Disk ${disk}`).join(', ');
    expect(gluster).toEqual([`GlusterFS(${set(1)} | ${set(2)})`]);
    expect(mounts).toHaveLength(2);
    expect(problems).toMatch(/one GlusterFS volume or to several/);
    expect(problems).toMatch(/has an arbiter/);
  });

  test('services inside a server are not disks', async () => {
    const { disks, services, drbd } = await imported('drbd-cross-link.workbench.dot');
    expect(disks).toHaveLength(6);
    expect(services).toEqual(['IMAP? on server-2', 'LDAP? on server-1']);
    expect(drbd).toEqual([expect.stringMatching(/^primary server-1/), expect.stringMatching(/^primary server-2/)]);
  });

  test('mounts are not disks', async () => {
    const { disks, services, mounts, drbd } = await imported('drbd-dual-primary.docs.dot');
    expect(disks).toHaveLength(4);
    expect(mounts).toHaveLength(2);
    expect(services).toEqual(['IMAP on bob', 'LDAP on alice']);
    expect(drbd).toEqual(['primary alice/Data Disk 1, primary bob/Data Disk 1']);
  });

  test('DRBD, GlusterFS and NAS in one graph', async () => {
    const { servers, drbd, gluster, filers, exports, mounts } = topologyOf(templateNamed('groupware'));
    expect(await imported('groupware.docs.dot')).toMatchObject({ servers, drbd, gluster, filers, exports, mounts });
  });

  test('a tiebreaker in a rack', async () => {
    expect(await imported('drbd-tie-breaker.docs.dot')).toMatchObject(topologyOf(templateNamed('drbd-tie-breaker')));
  });
});

// These exports of release 0.5.0 have only what 0.1.0 could draw.
test.each(TEMPLATES.map(([id]) => id))('%s of release 0.5.0 imports, and the same without classes', async (id) => {
  const dot = caseText(`files/0.5.0/${id}.dot`);
  const older = dot.replace(/^ *class=\w+;\n| \[class=\w+\]|, class=\w+/gm, '');
  expect(older).not.toContain('class=');
  const topology = topologyOf((await importedDot(dot)).design);
  expect(topologyOf((await importedDot(older)).design)).toEqual(topology);
  const { servers, drbd, gluster, luns, exports } = topologyOf(templateNamed(id));
  expect([topology.servers, topology.drbd, topology.gluster].map(({ length }) => length)).toEqual(
    [servers, drbd, gluster].map(({ length }) => length),
  );
  expect(topology).toMatchObject({ luns, exports });
});

test('an arrow of the old workbench style to the border of a pool mounts the volume, whichever node it names', async () => {
  const server = (name: string): string =>
    `subgraph cluster_${name} { label=${name}; node [shape=cylinder]; os_${name} [label="OS Disk"]; ${name} [label=Data] }`;
  const { design } = await importedDot(`digraph glusterfs { nodesep=0.35; ranksep=0.7;
    subgraph cluster_gfs0 { label=GlusterFS; ${server('a')} ${server('b')} }
    subgraph cluster_web { label=web; Files [shape=folder] }
    a -> b [dir=both]; Files -> os_a [lhead=cluster_gfs0] }`);
  expect(topologyOf(design).mounts).toEqual(['Files on web from GlusterFS(a/Data 1, b/Data 1)']);
});

test('a graph that only has the name and the layout of an export becomes boxes', async () => {
  const dot = 'digraph san { subgraph cluster_team { rankdir=TB; label=Team; Ann; Ben; Ann -> Ben } }';
  const { elements } = (await importedDot(dot)).design;
  expect(
    Object.values(elements)
      .map(({ type }) => type)
      .sort(),
  ).toEqual(['arrow', 'box', 'box', 'frame']);
});
