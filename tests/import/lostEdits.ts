// Compares what an edit does to the files of an imported design with what it does to those of the same design, drawn.
import { collectConfigs } from '#bundle/files/collectConfigs.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { memoize, once } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { Option } from '#core/model/optionList.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { hostNames } from '#engine/designFiles.ts';
import { engine } from '#engine/engine.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import type { Cib } from '#formats/pacemaker/cib.ts';
import { parseCib } from '#formats/pacemaker/parseCib.ts';
import { primitivesOf } from '#formats/pacemaker/relations.ts';
import { generators } from '#kinds/generators.ts';

function asDrawn(given: Design): Design {
  const { imported: _, ...design } = given;
  const elements = Object.values(design.elements).map(({ imported, ...element }) => [
    element.id,
    // An export to a subnet cannot be drawn, so it keeps its clients.
    element.type === 'export' && imported?.statements ? { ...element, imported } : element,
  ]);
  return { ...design, elements: Object.fromEntries(elements) };
}

/** What a CIB sets, without its ids and its layout, which an imported cluster keeps. */
function settingsIn(cib: Cib): readonly string[] {
  const of = (owner: string, options: readonly Option[]): string[] =>
    options.flatMap(({ name, value }) =>
      value
        .split(/[, ]/)
        .map((word) => `${owner} ${name.replace('volgrpname', 'vgname')}=${word.replace(/CHANGE_ME\w*/, '')}`),
    );
  return [
    ...of('cluster', [...cib.properties, ...cib.resourceDefaults]),
    ...cib.nodes.map(({ id, name }) => `node ${id} ${name}`),
    ...cib.levels.map(({ target, index }) => `level ${index} ${target}`),
    ...cib.locations.map(({ node = 'rule', score }) => `location ${node} ${score}`),
    ...cib.constraints.map(({ type, score, sets }) =>
      [
        type,
        score,
        ...sets.flatMap(({ members }) =>
          members.flatMap(({ qualifier = '' }) => (/^(?:promote|master)/i.test(qualifier) ? 'promoted' : [])),
        ),
      ].join(' '),
    ),
    ...cib.resources.flatMap((one) =>
      one.form === 'primitive'
        ? [
            `agent ${one.agent.type}`,
            // Only the agent that a parameter was meant for reads it.
            ...of(one.agent.standard === 'systemd' ? 'unit' : kindOf(one), one.parameters),
            ...of('meta', one.meta),
            ...one.operations.flatMap(({ name, settings }) => of(`${kindOf(one)} ${name}`, settings)),
          ]
        : of('meta', one.meta),
    ),
  ];
}

/** How often the configuration files have each line or setting. */
function factsOf(design: Design): ReadonlyMap<string, number> {
  const { view, index } = engine.analyze(design);
  for (const kind of generators) kind.requireComplete?.(view);
  const counts = new Map<string, number>();
  const fragments = generators.flatMap((kind) => kind.configs(view));
  const files = collectConfigs(fragments, hostNames(index)).map(({ path, lines: marked }) => {
    const lines = marked.map(({ text }) => text);
    const source = { file: path, path, host: undefined, firstLine: 1, lines };
    return { path, lines, cib: path.endsWith('cib.xml') ? parseCib(source, () => undefined) : undefined };
  });
  const primitives = files.flatMap(({ cib }) => (cib ? primitivesOf(cib) : []));
  /** The retry script lists resources by id. Each must be in a CIB, except diskless SBD, which works without a resource. */
  const withKind = (line: string): string =>
    line.replace(/(?<=^  \[?'?)[^[\]']+/, (id) => {
      if (id === 'watchdog') return id;
      const primitive = primitives.find((one) => one.id === id);
      if (!primitive) throw new Error(`The retry script lists ${id}, which no CIB has.`);
      return kindOf(primitive);
    });
  for (const { path, lines, cib } of files) {
    // For an imported cluster, these two only load the CIB.
    if (/pcs-setup|crm-commands/.test(path)) continue;
    const listsEnd = path.endsWith('quorate-starts.sh') ? lines.findIndex((line) => line.startsWith('ATTRIBUTE=')) : 0;
    for (const fact of cib ? settingsIn(cib) : lines.map((line, at) => (at < listsEnd ? withKind(line) : line)))
      counts.set(`${path}: ${fact}`, (counts.get(`${path}: ${fact}`) ?? 0) + 1);
  }
  return counts;
}

const bothOf = memoize((design: Design) => ({ imported: factsOf(design), drawn: factsOf(asDrawn(design)) }));

/** The changes to the drawn design's files that those of the imported design lack, or else why its bundle is blocked. */
export function lostChanges(design: Design, edited: Design): readonly string[] | { readonly reason: string } {
  const before = bothOf(design);
  try {
    const drawn = factsOf(asDrawn(edited));
    const imported = once(() => factsOf(edited));
    const lost = [...new Set([...before.drawn.keys(), ...drawn.keys()])].flatMap((fact) => {
      const [was = 0, wanted = 0, had = 0] = [before.drawn, drawn, before.imported].map((counts) => counts.get(fact));
      if (wanted === was) return [];
      const has = imported().get(fact) ?? 0;
      if (wanted > was) return has < wanted && has <= had ? `lacks ${fact}` : [];
      return has > wanted && has >= had ? `keeps ${fact}` : [];
    });
    const error = lost.length > 0 ? engine.analyze(edited).findings.find(isBlocking) : undefined;
    return error ? { reason: error.message } : lost;
  } catch (error) {
    const cause = error instanceof ConfigProblem ? error : engine.analyze(edited).findings.find(isBlocking);
    if (!cause) throw error;
    return { reason: cause.message };
  }
}
