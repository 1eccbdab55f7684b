import type { ConfigLine } from '../../../../bundle/files/configFragment.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { optionsByName, type Option } from '../../../../core/model/optionList.ts';
import type { ClusterPlan } from './planCluster.ts';

/** Comments that list the extra cluster properties and fence agent parameters. */
export function extraOptionNotes({ cluster, fences }: ClusterPlan, syntax: 'xml' | 'shell'): readonly ConfigLine[] {
  const note = (what: string, options: readonly Option[] | undefined, id: ElementId): readonly ConfigLine[] => {
    const names = Object.keys(optionsByName(options));
    if (names.length === 0) return [];
    const text = `${what}, not simulated: ${names.join(', ')}`;
    // An XML comment cannot contain two hyphens in a row.
    return [{ text: syntax === 'xml' ? `<!-- ${text.replaceAll(/-+/g, '-')} -->` : `# ${text}`, elementIds: [id] }];
  };
  return [
    ...note('Extra cluster properties', cluster.extraProperties, cluster.id),
    ...fences.flatMap(({ id, device }) => note(`Extra parameters of ${id}`, device.parameters, device.id)),
  ];
}
