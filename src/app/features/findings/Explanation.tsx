import { useEffect, useRef, useState } from 'react';
import type { Finding, Source } from '#core/rules/rule.ts';
import type { PageSubject } from '#engine/rulePages.ts';
import type { PageSection, RulePage } from '#formats/rulePage.ts';
import { testIds } from '../../ui/testIds.ts';
import { PageBlocks } from './PageBlocks.tsx';

/** The rule's documentation inside a finding: description, consequence, examples and sources. */
export function Explanation({
  id,
  finding,
  isBelowGroup,
}: {
  readonly id: string;
  readonly finding: Finding;
  /** Group headers are headings too, so headings inside a group are one level deeper. */
  readonly isBelowGroup: boolean;
}) {
  const page = useRulePage(finding);
  const Heading = isBelowGroup ? 'h4' : 'h3';
  const box = useRef<HTMLDivElement>(null);
  const isLoaded = page !== undefined;
  useEffect(() => {
    if (isLoaded) box.current?.closest('[role="listitem"]')?.scrollIntoView({ block: 'nearest' });
  }, [isLoaded]);
  const sections = page === undefined || page === 'none' ? [] : page.sections.filter(isShown);
  return (
    <div
      ref={box}
      id={id}
      data-test={testIds.explanation}
      aria-busy={page === undefined}
      className="@container mr-3 mb-2 ml-9 rounded-lg border border-line bg-sunken px-3.5 py-3 text-sm"
    >
      {page === undefined && <p className="text-muted">Loading the rule description…</p>}
      {page === 'none' && (
        <>
          <p>{finding.remedy}</p>
          <SourceList sources={finding.sources} />
        </>
      )}
      <div className="grid gap-x-6 gap-y-3 @xl:grid-cols-2">
        {sections.map((section) => (
          <section key={section.heading} className={isHalf(section) ? '' : 'col-span-full'}>
            <Heading className={`mb-0.5 text-xs font-semibold ${TONES[section.heading] ?? 'text-muted'}`}>
              {section.heading}
            </Heading>
            <PageBlocks blocks={section.blocks} />
          </section>
        ))}
      </div>
      <p className="mt-3 font-mono text-[0.6875rem] text-faint">{finding.ruleId}</p>
    </div>
  );
}

const TONES: Readonly<Record<string, string>> = { Incorrect: 'text-bad', Correct: 'text-good' };

/** True for a half-width section: the bad and good examples are shown side by side. */
function isHalf({ heading }: PageSection): boolean {
  return Object.hasOwn(TONES, heading);
}

/** False for empty sections and for the remedy, which the finding already shows. */
function isShown({ heading, blocks }: PageSection): boolean {
  return blocks.length > 0 && heading !== 'Remedy';
}

/** The sources of a rule, as links where they have a URL. */
function SourceList({ sources }: { readonly sources: readonly Source[] }) {
  return (
    <ul className="mt-1 list-disc pl-4 text-muted">
      {sources.map(({ title, url }) => (
        <li key={title}>
          {url === undefined ? (
            title
          ) : (
            <a href={url} target="_blank" rel="noopener noreferrer" className="underline">
              {title}
            </a>
          )}
        </li>
      ))}
    </ul>
  );
}

/** The documentation of a rule. Undefined while it loads, and `none` if it is missing or fails to load. */
function useRulePage({ ruleId, remedy, sources }: PageSubject): RulePage | 'none' | undefined {
  const [loaded, setLoaded] = useState<{ readonly ruleId: string; readonly page: RulePage | 'none' }>();
  useEffect(() => {
    let isWanted = true;
    pageOf({ ruleId, remedy, sources }).then(
      (page) => isWanted && setLoaded({ ruleId, page: page ?? 'none' }),
      () => isWanted && setLoaded({ ruleId, page: 'none' }),
    );
    return () => {
      isWanted = false;
    };
  }, [ruleId, remedy, sources]);
  return loaded?.ruleId === ruleId ? loaded.page : undefined;
}

/** Loads the documentation page of a rule. The index of all pages is large, so it is loaded on demand. */
async function pageOf(subject: PageSubject): Promise<RulePage | undefined> {
  const { loadRulePage } = await import('#engine/rulePages.ts');
  return loadRulePage(subject);
}
