import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { beforeAll, expect, test } from 'vitest';
import { memoize } from '../../src/core/lazy.ts';
import { pacemakerSettingsToCompare } from '../../src/kinds/cluster/import/config/mergePacemaker.ts';
import { describeDifference, findDifferences } from '../../src/engine/findDifferences.ts';
import type { PacemakerConfig } from '../../src/formats/pacemaker/pacemakerConfig.ts';
import { readConfig, type ConfigDocument } from '../../src/import/config/readConfig.ts';
import { removeSecrets } from '../../src/secrets/removeSecrets.ts';
import { checkedFigures } from '../docs/manual.ts';
import { describeShared } from '../support/describeShared.ts';
import { CORPUS_KINDS, readCorpus, truthOf, type CorpusFile } from './corpus.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { importFiles, tryImport } from './runningCluster.ts';
import { everyNth, sample } from '../support/full.ts';

// Files are imported under a name that does not reveal their format.
let corpus: readonly CorpusFile[] = [];
const ofKind = (...kinds: string[]) => corpus.filter(({ kind }) => kinds.includes(kind));
const importOf = memoize(({ text }: CorpusFile) => tryImport({ input: text }));
const imports = (file: CorpusFile): boolean => importOf(file).ok;
const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort((a, b) => a.localeCompare(b));
const matches = (text: string, pattern: RegExp): string[] =>
  sorted([...text.matchAll(pattern)].map((match) => match[1]!));

function parsed(text: string): readonly ConfigDocument[] {
  const result = readConfig([{ name: 'input', text }]);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value.documents;
}

function descendants(xml: string | XmlElement, name: string): XmlElement[] {
  const root = typeof xml === 'string' ? parseXml(xml).root! : xml;
  return root.children.flatMap((child) =>
    child instanceof XmlElement ? [...(child.name === name ? [child] : []), ...descendants(child, name)] : [],
  );
}

function dumpOf(file: CorpusFile): string | undefined {
  return ['v9', 'v84', 'v83']
    .map((version) => truthOf(file, `${version}.dump`))
    .find(Boolean)
    ?.replace(/^\s*#.*/gm, '');
}

/** Whether a file names a host or a volume, by a search that shares no code with the import. */
const DESCRIBES: Readonly<Record<string, RegExp>> = {
  drbd: /^\s*(?:on|floating|_this_host)\b[^\n]*\{/m,
  cib: /<node\s/,
  crmsh: /^node /m,
  'pcs-text': /^Pacemaker Nodes:/m,
  corosync: /ring0_addr/,
  gluster: /^\s*Brick\d+:|<volInfo>[^]*<brick[ >]/m,
  'gluster-cmd': /volume create/,
  fstab: /^[^#\s]\S*\s+\/(?!boot)\S*\s+(?:ext\d|xfs|btrfs|nfs4?|glusterfs|ocfs2|gfs2)/m,
  exports: /^\s*\//m,
  multipath: /^\s*multipath\s*\{/m,
  'multipath-ll': /dm-\d/,
  lsblk: /"blockdevices"[^]*"name"/,
};

describeShared('the corpus', ['corpora/INDEX.tsv'], () => {
  beforeAll(() => {
    corpus = readCorpus();
  });

  test('no file crashes, and each import gives a valid design', () => {
    for (const { kind, file, text } of sample(
      corpus.filter(({ kind }) => !kind.startsWith('dot')),
      everyNth(14),
    )) {
      const result = tryImport({ input: text });
      if (result.ok) expect(() => findingsOf(result.value.design), file).not.toThrow();
      else expect(result.error[0]?.message, `${kind} ${file}`).toMatch(/\.$/);
    }
  });

  test('the filter for secrets changes only lines that name one', () => {
    const changed = ofKind(...CORPUS_KINDS).flatMap(({ text }) => {
      const filtered = removeSecrets(text).text.split('\n');
      return text.split('\n').filter((line, at) => line !== filtered[at]);
    });
    expect(changed.length).toBeGreaterThan(50);
    expect(changed.filter((line) => !/passw(or)?d["=]|secret|community["=]/.test(line))).toEqual([]);
  });

  test('the manual has the share of files that import, for each format', () => {
    const counted = CORPUS_KINDS.map((kind) => {
      const files = ofKind(kind);
      const wanted = files.filter(({ verdict, text }) => verdict === 'yes' && DESCRIBES[kind]!.test(text));
      const unjudged = files.filter(({ verdict, text }) => verdict === 'na' && DESCRIBES[kind]!.test(text));
      return {
        kind,
        cells: [
          files.length,
          wanted.length,
          wanted.filter(imports).length,
          unjudged.length,
          unjudged.filter(imports).length,
        ],
      };
    });
    const total = (at: number): number => counted.reduce((sum, { cells }) => sum + cells[at]!, 0);
    expect(total(2) / total(1)).toBeGreaterThanOrEqual(0.95);
    expect(checkedFigures('reference/import.md', 'tests/import/corpus.test.ts')).toEqual(
      counted.map(({ cells }) => cells),
    );
  });

  test('DRBD resources, hosts, devices and addresses are those that drbdadm reads', () => {
    const files = ofKind('drbd').filter((file) => DESCRIBES['drbd']!.test(file.text));
    const dumps = files.filter((file) => dumpOf(file) !== undefined).length;
    expect(dumps).toBeGreaterThan(35);
    for (const file of files) {
      const dump = dumpOf(file);
      if (dump === undefined) continue;
      const { design } = importFiles({ input: file.text });
      const values = (type: string, field: string): string[] =>
        sorted(
          elementsOf(design, type)
            .map((element) => String(element[field]))
            .filter(Boolean),
        );
      const disks = matches(dump, /^\s*(?:meta-)?disk\s+"?(\/[^\s;"[]+)/gm);
      expect(
        {
          resources: values('drbd-resource', 'resourceName'),
          hosts: values('server', 'hostName'),
          minors: values('drbd-volume', 'minor'),
          disks: values('disk', 'device'),
          addresses: values('address', 'ip'),
        },
        file.file,
      ).toEqual({
        resources: matches(dump, /^resource "?([^\s"]+)/gm),
        // drbdadm replaces _this_host with the name of the host that it ran on.
        hosts: file.text.includes('_this_host') ? [] : matches(dump, /^\s*on "?([^\s"]+)/gm),
        // The dump keeps a device that a volume overrides. The XML of DRBD 9 does not.
        minors: matches(truthOf(file, 'v9.xml') ?? dump, /(?:<device minor="|^\s*device\s.*?)(\d+)[";]/gm),
        disks,
        addresses: matches(dump, /(?:address|floating)\s+(?:ipv[46]\s+)?\[?([\da-f.:]+?)\]?:\d+/g),
      });
    }
  });

  test('the output of drbdadm dump gives the same resources as the file', () => {
    const files = ofKind('drbd').filter(
      (file) => imports(file) && dumpOf(file) !== undefined && !file.text.includes('_this_host'),
    );
    expect(files.length).toBeGreaterThan(35);
    for (const file of files) {
      const [own, dumped] = [file.text, dumpOf(file)!].map((input) => ({
        design: importFiles({ input }).design,
        isConfig: true,
      }));
      expect
        .soft(
          findDifferences(own!, dumped!).map((one) => describeDifference(one, ['the file', 'the dump'])),
          file.file,
        )
        .toEqual([]);
    }
  });

  test('cluster nodes and resources are those that crm_mon reads, and each resource is imported or listed', () => {
    const files = ofKind('cib').filter((file) => truthOf(file, 'crm_mon.xml') !== undefined && imports(file));
    expect(files.length).toBeGreaterThan(40);
    for (const file of files) {
      const truth = truthOf(file, 'crm_mon.xml')!;
      const { design, remarks } = importFiles({ input: file.text });
      const nodes = descendants(truth, 'node').filter(({ attributes }) => attributes['type'] === 'member');
      expect(sorted(elementsOf(design, 'member').map(({ name }) => name)), file.file).toEqual(
        sorted(nodes.map(({ attributes }) => attributes['name']!)),
      );
      const generated = new Set(
        descendants(truth, 'bundle')
          .flatMap((bundle) => descendants(bundle, 'resource'))
          .map(({ attributes }) => attributes['id']),
      );
      const resources = descendants(truth, 'resource').filter(
        ({ attributes }) => attributes['orphaned'] === 'false' && !generated.has(attributes['id']),
      );
      const primitives = (parsed(file.text)[0]!.content as PacemakerConfig).resources.filter(
        ({ form }) => form === 'primitive',
      );
      const guests = matches(file.text, /name="remote-node" value="([^"]+)"/g);
      const ids = resources
        .map(({ attributes }) => attributes['id']!.replace(/:\d+$/, ''))
        .filter((id) => !guests.includes(id));
      expect(sorted(primitives.map(({ id }) => id)), file.file).toEqual(sorted(ids));
      const cited = new Set([
        ...remarks.map(({ place }) => Number(place.split(':')[1])),
        ...Object.values(design.elements).flatMap(({ imported }) =>
          [imported!, ...Object.values(imported!.fields ?? {}), ...(imported!.mistakes ?? [])].map(({ line }) => line),
        ),
      ]);
      expect(
        primitives.filter(({ at }) => !cited.has(at.line)).map(({ id }) => id),
        file.file,
      ).toEqual([]);
    }
  });

  test.each([
    ['cib', 'crmsh', 30],
    ['cib', 'pcs', 30],
    ['crmsh', 'cib.xml', 10],
  ])('a %s file and what the real tool prints as %s have the same facts', (kind, ending, least) => {
    const factsOf = (text: string): string[] =>
      sorted(
        parsed(text).flatMap(({ content }) =>
          pacemakerSettingsToCompare(content as PacemakerConfig).facts.map(({ name, value }) => `${name} = ${value}`),
        ),
      );
    // crmsh prints as XML what it has no syntax for.
    const files = ofKind(kind).filter(
      (file) =>
        (kind === 'cib' || file.verdict === 'yes') &&
        imports(file) &&
        truthOf(file, ending) !== undefined &&
        !/^xml </m.test(truthOf(file, ending)!),
    );
    expect(files.length).toBeGreaterThanOrEqual(least);
    // crmsh loaded its files into a CIB that had this property.
    const isOwn = (fact: string): boolean => kind !== 'crmsh' || fact !== 'stonith-enabled = false';
    for (const file of files)
      expect.soft(factsOf(truthOf(file, ending)!).filter(isOwn), file.file).toEqual(factsOf(file.text).filter(isOwn));
  });

  test('fstab entries are those that findmnt reads', () => {
    const files = ofKind('fstab').filter(({ verdict }) => verdict === 'yes');
    expect(files.length).toBeGreaterThan(15);
    for (const file of files) {
      const { filesystems } = JSON.parse(truthOf(file, 'json')!) as { filesystems: Record<string, string | null>[] };
      const entries = parsed(file.text).flatMap((document) => (document.format === 'fstab' ? document.content : []));
      expect(
        entries.map(({ source, target, fsType, options }) => [source, target, fsType, options.join(',')]),
        file.file,
      ).toEqual(filesystems.map(({ source, target, fstype, options }) => [source, target, fstype, options ?? '']));
    }
  });
});
