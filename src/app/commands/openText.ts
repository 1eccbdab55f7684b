import type { LoadProblem } from '#core/model/integrity.ts';
import { isLookFile, loadLook } from '#core/model/loadLook.ts';
import { succeed, type Result } from '#core/result.ts';
import { looksLikePart } from '#clipboard/partText.ts';
import { engine } from '#engine/editorEngine.ts';
import { importDot } from '#engine/importDot.ts';
import type { ImportChoice, ImportProblem } from '#import/draft.ts';
import { importGraphs, parseGraphs, type ParsedGraph } from '#import/importGraphs.ts';
import { readInput, type Input } from '#import/readInput.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { newId } from '#platform/newId.ts';
import { openIdenticalDesign } from '../state/designList.ts';
import { openDialog } from '../state/shellState.ts';
import { notify, replaceDesign } from '../state/store.ts';
import { pasteElements } from './copyElements.ts';
import { withoutSchemaLink } from './schemaLink.ts';

/**
 * Opens text as a design, or previews it as an import of DOT, configuration or hosts. Copied elements are pasted into the open design, and a look is offered for it.
 * `source` names the text in messages. Returns the type of content, or undefined after showing why it cannot be opened.
 */
export async function openText(text: string, source: string): Promise<Input['format'] | 'part' | 'look' | undefined> {
  if (looksLikePart(text)) return pasteElements(text) ? 'part' : undefined;
  const refuse = (problems: readonly LoadProblem[]): undefined => {
    openDialog({ name: 'problems', title: `Cannot open ${source}`, problems });
    return undefined;
  };
  if (isLookFile(text)) {
    const look = loadLook(text);
    if (!look.ok) return refuse(look.error);
    openDialog({ name: 'look', given: look.value });
    return 'look';
  }
  const input = readInput(text, engine.load, source);
  if (!input.ok) return refuse(input.error);
  const { value } = input;
  if (value.format === 'dot') {
    const choices = importChoices(await parseGraphs(value.graphs, (dot) => layoutService.readDot(dot)));
    if (!choices.ok) return refuse(choices.error);
    openDialog({ name: 'import', source, choices: choices.value });
    return 'dot';
  }
  if (value.format === 'hosts') {
    (await import('./pendingHosts.ts')).openHostList({ text });
    return 'hosts';
  }
  if (value.format === 'config') {
    const { previewConfigText } = await import('./previewConfig.ts');
    return previewConfigText({ name: source, text }) ? 'config' : undefined;
  }
  const design = withoutSchemaLink(value.design);
  if (await openIdenticalDesign(design)) {
    notify(`Opened ${source} as saved in this browser.`);
    return value.format;
  }
  replaceDesign(`Open ${source}`, design);
  notify(`Opened ${source}. Use Undo to restore the previous design.`);
  return value.format;
}

/** The choices in the import dialog: all graphs of a file as one design and, if there are several, each graph separately. */
export function importChoices(
  graphs: readonly ParsedGraph[],
): Result<readonly [ImportChoice, ...ImportChoice[]], readonly ImportProblem[]> {
  const importer = { importDot, newId };
  const all = importGraphs(graphs, importer);
  if (!all.ok) return all;
  const singles = (graphs.length === 1 ? [] : graphs).flatMap((parsed): ImportChoice[] => {
    const draft = importGraphs([{ ...parsed, label: '' }], importer);
    const name = parsed.graph.ok ? parsed.graph.value.name.slice(0, 60) : '';
    return draft.ok ? [{ label: `Only ${parsed.label}${name === '' ? '' : `: ${name}`}`, draft: draft.value }] : [];
  });
  return succeed([{ label: 'All graphs in one design', draft: all.value }, ...(singles.length > 1 ? singles : [])]);
}
