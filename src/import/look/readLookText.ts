import { groupBy } from '#core/model/groupBy.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { asOwnLook, baseOf, listLookSettings, type LookChoice, type LookName } from '#core/model/look.ts';
import { loadLook } from '#core/model/loadLook.ts';
import { failAt } from '#core/model/readElements.ts';
import { succeed, type Result } from '#core/result.ts';
import { LOOKS } from '#diagram/model/docsLook.ts';
import { findGraphs } from '../findGraphs.ts';
import { parseGraphs, type DotReader } from '../importGraphs.ts';
import { listNotTaken } from './listNotTaken.ts';
import { readParts } from './readParts.ts';
import { takeLook } from './takeLook.ts';

export interface ReadLook {
  readonly look: LookChoice;
  /** The font, and what differs from the built-in look: "Font: Arial". Settings with one value share a line. */
  readonly taken: readonly string[];
  readonly notTaken: readonly string[];
}

/** Reads a look file, or takes the look of the first DOT graph in a text as changes to `base`. */
export async function readLookText(
  text: string,
  base: LookName,
  readDot: DotReader,
): Promise<Result<ReadLook, readonly LoadProblem[]>> {
  const found = /^\s*\{/.test(text) ? succeed([]) : findGraphs(text);
  if (!found.ok) return failAt('', found.error);
  const [first] = await parseGraphs(found.value.slice(0, 1), readDot);
  if (!first) {
    if (!/^\s*(\{|\/[/*]|<{7})/.test(text)) return failAt('', 'The file is neither a look file nor a DOT graph.');
    const look = loadLook(text);
    return look.ok ? succeed(described(look.value, [])) : look;
  }
  if (!first.graph.ok) return failAt('', first.graph.error);
  const [graph, parts] = [first.graph.value, readParts(first.graph.value)];
  if (parts.length === 0) return failAt('', 'The graph has no visible node to take a look from.');
  const look = takeLook(graph, base, parts);
  const others = found.value.length > 1 ? ['The graphs after the first.'] : [];
  return succeed(described(look, [...listNotTaken(graph, parts, look), ...others]));
}

function described(look: LookChoice, notTaken: readonly string[]): ReadLook {
  const settings = listLookSettings({ font: LOOKS[baseOf(look)].font.name, ...asOwnLook(look) });
  const taken = [...groupBy(settings, ([, value]) => value)].map(
    ([value, alike]) => `${alike.map(([title]) => title).join(', ')}: ${value}`,
  );
  return { look, taken, notTaken };
}
