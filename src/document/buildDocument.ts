import { once } from '#core/lazy.ts';
import { lookChoiceOf } from '#core/model/look.ts';
import type { OpenPorts } from '#bundle/runbook/deployment.ts';
import { shownTitle } from '#core/model/design.ts';
import { DOCUMENT_SECTIONS, sectionsOf, type DocumentSection } from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { eventsIn, viewsOf } from '#core/model/views.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { Engine } from '#engine/addRules.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { describeChanges } from '#figures/describeChanges.ts';
import type { LayOut } from '#figures/layOutFigure.ts';
import { list, paragraph, textAreaOf, type Block, type FigureBlock, type Section } from '#formats/document.ts';
import { assumptionSection, cutSetSection, matrixSection } from '#formats/resilience/reportSections.ts';
import { createIllustrator, LayoutFailure, type Illustrator } from './drawFigures.ts';
import { explainDesign } from './explainDesign.ts';
import { factsOf, type AnalyzedDesign, type Facts } from './facts.ts';
import { failureBlocks, mainFailure, scenarioBlocks } from './failureBlocks.ts';
import { EXAMPLE_MARK } from './markExamples.ts';
import { withDiskWords } from './customerNames.ts';
import { COMPARISON_TITLE, optionBlocks, OPTIONS_TITLE } from './optionBlocks.ts';
import { optionsOf } from './options.ts';
import type { Chapters } from './ownSections.ts';
import { pageLookOf } from './pageLookOf.ts';
import { portBlocks } from './portBlocks.ts';
import { hardwareBlocks, hostBlocks } from './requirementBlocks.ts';
import { riskBlocks } from './riskBlocks.ts';
import { MAX_ERRORS, summaryBlocks } from './summaryBlocks.ts';

/** The `document` field of the design holds the paper size and the choice of sections. */
export interface ComparisonInput extends AnalyzedDesign {
  /** Further designs, which are set beside it. */
  readonly options?: readonly AnalyzedDesign[] | undefined;
  /** Called after each figure, with a fraction from 0 to 1. */
  readonly onProgress?: ((done: number) => void) | undefined;
}

export interface DocumentInput extends ComparisonInput {
  readonly ports: OpenPorts;
  /** A failure to illustrate in place of the main one. */
  readonly events?: readonly ScenarioEvent[] | undefined;
  /** An earlier design, and the sentences on the change in downtime. What has changed follows the summary. */
  readonly changes?: { readonly earlier: DiffInput; readonly downtime: readonly string[] } | undefined;
}

/** What a heading and a caption take from the page of a figure, in millimeters. */
const AROUND_FIGURE = 24;
/** For the estimate of a text's height: the characters in a line, and in millimeters the height of a line and the space after a paragraph. */
const TEXT = { characters: 105, line: 4.7, gap: 2.2 } as const;

const EXAMPLE_NOTE = `${EXAMPLE_MARK} marks an example value. It is made up, and has to be replaced with the real one.`;

/** A design with what draws it. */
interface Subject {
  readonly facts: Facts;
  readonly illustrator: Illustrator;
  /** The figure of its summary. */
  readonly main: () => ReturnType<Illustrator['main']>;
}

/** Writes the design document, except for what `withOwnText` adds. It fails only if a figure cannot be laid out. */
export function buildDocument(engine: Engine, input: DocumentInput, layOut: LayOut): Promise<Result<Chapters, string>> {
  return build(engine, { ...input, title: shownTitle(input.design) }, layOut, (subjects) =>
    sectionsFor(subjects, input),
  );
}

/** The chapter on options as a document of its own. */
export function buildComparison(
  engine: Engine,
  input: ComparisonInput,
  layOut: LayOut,
): Promise<Result<Chapters, string>> {
  return build(engine, { ...input, title: COMPARISON_TITLE }, layOut, async (subjects) => [
    await optionSection(subjects),
  ]);
}

async function build(
  engine: Engine,
  { design, report, options = [], onProgress, title }: ComparisonInput & { readonly title: string },
  layOut: LayOut,
  write: (subjects: readonly [Subject, ...Subject[]]) => Promise<Chapters['sections']>,
): Promise<Result<Chapters, string>> {
  const { paper = 'a4' } = design.document ?? {};
  const { width, height } = textAreaOf(paper);
  let drawn = 0;
  const onFigure = (): void => onProgress?.(Math.min(1, (drawn += 1) / (viewsOf(design).length + options.length + 2)));
  const subjectOf = (one: AnalyzedDesign): Subject => {
    const facts = factsOf(engine, one);
    const illustrator = createIllustrator(facts, { width, height: height - AROUND_FIGURE }, layOut, onFigure);
    const main = once(() => {
      const { before, after } = summaryBlocks(facts);
      return illustrator.main(height - AROUND_FIGURE - heightOf([...before, ...after, paragraph(EXAMPLE_NOTE)]));
    });
    return { facts, illustrator, main };
  };
  const first = subjectOf({ design, report });
  // A document has one look.
  const others = options.map((other) => {
    const { look: _, ...plain } = other.design;
    return subjectOf({ ...other, design: { ...plain, ...(design.look && { look: design.look }) } });
  });
  try {
    const sections = first.facts.examples.mark(await write([first, ...others]));
    return succeed({
      title,
      paper,
      look: pageLookOf(lookChoiceOf(design)),
      sections: withExampleNote(sections),
      warnings: [first, ...others].flatMap(({ illustrator }) => illustrator.warnings()),
    });
  } catch (error) {
    if (error instanceof LayoutFailure) return fail(error.message);
    throw error;
  }
}

async function optionSection(
  subjects: readonly Subject[],
  first: readonly Block[] = [],
): Promise<Chapters['sections'][number]> {
  const figures: (FigureBlock | undefined)[] = [];
  for (const { main } of subjects) figures.push((await main())?.block);
  const options = optionsOf(subjects.map(({ facts }) => facts));
  return { place: 'options', title: OPTIONS_TITLE, blocks: [...first, ...optionBlocks(options, figures)] };
}

async function sectionsFor(
  subjects: readonly [Subject, ...Subject[]],
  { ports, events = [], changes }: DocumentInput,
): Promise<Chapters['sections']> {
  const [{ facts, illustrator, main: drawMain }] = subjects;
  const { design } = facts.analysis;
  const chosen = sectionsOf(design.document);
  const { before, after } = summaryBlocks(facts);
  const main = chosen.includes('summary') ? await drawMain() : undefined;
  const views = illustrator.views.filter((view) => view !== main?.view);
  const figuresOf = async (isFailure: boolean): Promise<Block[]> => {
    const blocks: Block[] = [];
    for (const view of views.filter(({ scenario = [] }) => scenario.length > 0 === isFailure))
      blocks.push(...(await illustrator.view(view)));
    return blocks;
  };
  const example = async (): Promise<readonly Block[]> => {
    const saved = views.map(({ scenario }) => eventsIn(design, scenario)).filter(({ length }) => length > 0);
    const shown = events.length > 0 ? events : (saved[0] ?? mainFailure(facts));
    if (shown.length === 0) return figuresOf(true);
    const own = saved.some((one) => isSameValue(one, shown))
      ? []
      : await illustrator.failure(shown, 'The state after this failure.');
    return [...scenarioBlocks(facts, shown), ...own, ...(await figuresOf(true))];
  };
  const writers: Readonly<Record<DocumentSection, () => Promise<readonly Block[]> | readonly Block[]>> = {
    summary: () => [...before, ...(main ? [main.block] : []), ...after],
    design: async () => [...(await figuresOf(false)), ...explainDesign(facts)],
    failures: async () => [...failureBlocks(facts), ...(await example())],
    requirements: () => [...hostBlocks(facts), ...portBlocks(facts, ports), ...hardwareBlocks(facts)],
    risks: () => riskBlocks(facts, chosen.includes('summary') ? MAX_ERRORS : 0),
    appendix: () => appendixBlocks(facts.report),
  };
  const sections: Chapters['sections'][number][] = [];
  for (const place of chosen)
    sections.push({
      place,
      title: DOCUMENT_SECTIONS[place],
      blocks: await writers[place](),
      startsPage: place === 'appendix',
    });
  return sections
    .toSpliced(
      Number(chosen.includes('summary')),
      0,
      ...(changes ? [{ place: 'summary', ...(await changeSection(facts, changes, illustrator)) } as const] : []),
      ...(subjects.length > 1
        ? [
            await optionSection(subjects, [
              paragraph(
                `This chapter sets ${subjects.length} designs side by side. The other chapters describe only the first.`,
              ),
            ]),
          ]
        : []),
    )
    .filter(({ blocks }) => blocks.length > 0);
}

async function changeSection(
  { engine, analysis: { design } }: Facts,
  { earlier, downtime }: NonNullable<DocumentInput['changes']>,
  illustrator: Illustrator,
): Promise<Section> {
  const { sentences, figure } = describeChanges(
    engine,
    { ...earlier, design: withDiskWords(earlier.design, lookChoiceOf(design)) },
    design,
  );
  const since = earlier.isConfig
    ? 'the configuration of the running system'
    : `the earlier design “${shownTitle(earlier.design)}”`;
  return {
    title: 'What has changed',
    blocks: [
      paragraph(`Compared with ${since}:`),
      ...list(sentences.map((text) => ({ text }))),
      ...(downtime.length > 0 ? [paragraph(downtime.join(' '))] : []),
      ...(await illustrator.draw(figure, 'What is added, removed and changed.')),
    ],
  };
}

function appendixBlocks(report: ResilienceReport): readonly Block[] {
  if (report.services.length === 0) return [];
  return [
    { type: 'heading', text: 'Effect of each single failure' },
    paragraph('“Degraded” means that a service works with less redundancy.'),
    ...matrixSection(report).blocks,
    { type: 'heading', text: 'Minimal cut sets' },
    paragraph('A minimal cut set is a smallest set of failures that together stop a service.'),
    ...cutSetSection(report).blocks.map((block): Block =>
      block.type === 'heading' ? { type: 'paragraph', lead: block.text, text: '' } : block,
    ),
    { type: 'heading', text: 'Assumed recovery times' },
    ...assumptionSection(report).blocks.slice(-1),
  ];
}

/** An estimate from above, in millimeters. */
function heightOf(blocks: readonly Block[]): number {
  return blocks
    .flatMap((block) => (block.type === 'list' ? block.items : block.type === 'paragraph' ? block : []))
    .flatMap(({ lead = '', text }) => `${lead} ${text}`.split('\n'))
    .reduce((sum, { length }) => sum + Math.ceil(length / TEXT.characters) * TEXT.line + TEXT.gap, 0);
}

/** Explains the mark where it first appears, and again with the values to provide. */
function withExampleNote(sections: Chapters['sections']): Chapters['sections'] {
  const hasMark = (block: Block): boolean => JSON.stringify(block).includes(EXAMPLE_MARK);
  const first = sections.find(({ blocks }) => blocks.some(hasMark));
  return sections.map((section) => {
    const at = section.blocks.findIndex(hasMark);
    const isRequirements = section.place === 'requirements';
    if (at === -1 || (section !== first && !isRequirements)) return section;
    return { ...section, blocks: section.blocks.toSpliced(isRequirements ? 0 : at + 1, 0, paragraph(EXAMPLE_NOTE)) };
  });
}
