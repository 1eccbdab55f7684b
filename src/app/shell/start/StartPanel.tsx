import { ArrowLeft, FolderOpen, Server as ServerIcon, SquareDashed, WandSparkles } from 'lucide-react';
import { useEffect } from 'react';
import { shownTitle } from '#core/model/design.ts';
import { onFirstInteraction } from '#platform/onFirstInteraction.ts';
import { templateList } from '#templates/basic/info.ts';
import { productionExampleList } from '#templates/production/info.ts';
import { startFromExample, startFromTemplate, startOver } from '../../commands/startFrom.ts';
import { LazySavedDesigns } from '../../features/saved-designs/LazySavedDesigns.tsx';
import { TourOffer } from '../../features/tour/TourOffer.tsx';
import { loadEditor } from '../../state/editorLoader.ts';
import { isBlank } from '../../state/isBlank.ts';
import { openDialog } from '../../state/shellState.ts';
import { leaveStart, useIsDesignHidden } from '../../state/startPage.ts';
import { useEditor } from '../../state/store.ts';
import { cacheWhenIdle } from '../../state/updating.ts';
import { Button } from '../../ui/Button.tsx';
import { testIds } from '../../ui/testIds.ts';
import { TopologyThumbnail } from './TopologyThumbnail.tsx';

/** Long enough for the editor and Graphviz to arrive first, in milliseconds. */
const PAUSE_BEFORE_CACHE_MS = 8_000;

/** The start page: the designs saved in this browser, the templates, and the other ways to start. */
export function StartPanel() {
  useEffect(() => onFirstInteraction(loadEditor), []);
  useEffect(() => cacheWhenIdle(PAUSE_BEFORE_CACHE_MS), []);
  return (
    <main data-test={testIds.start} className="h-full overflow-y-auto bg-sunken">
      <div className="mx-auto flex min-h-full max-w-5xl flex-col gap-5 px-5 py-7">
        <BackButton />
        <header className="text-center">
          <h2 className="text-2xl font-semibold tracking-tight text-balance">Design highly available storage</h2>
          <p className="mt-1.5 text-sm text-balance text-muted">
            Draw it, check it, and export the diagram and the configuration. No data leaves your browser.
          </p>
        </header>
        <OtherWays />
        <LazySavedDesigns />
        <h3 className="-mb-2 text-sm font-semibold">Templates</h3>
        <ul aria-label="Templates" className="grid gap-3.5 sm:grid-cols-2 lg:grid-cols-3">
          {templateList.map((template) => (
            <li key={template.id}>
              <button
                type="button"
                onClick={() => void startFromTemplate(template.id)}
                className="group flex h-full w-full flex-col overflow-hidden rounded-xl border border-line bg-surface text-left transition-[border-color,box-shadow] hover:border-accent hover:shadow-raised"
              >
                <span className="block border-b border-line px-15 py-2 group-hover:bg-accent-soft/40 max-sm:px-20">
                  <TopologyThumbnail templateId={template.id} />
                </span>
                <span className="block p-3.5">
                  <span className="block text-sm font-semibold">{template.title}</span>
                  <span className="mt-0.5 block text-sm text-muted">{template.summary}</span>
                </span>
              </button>
            </li>
          ))}
        </ul>
        <ProductionExamples />
      </div>
    </main>
  );
}

function BackButton() {
  const isOver = useIsDesignHidden();
  const design = useEditor((state) => state.history.present);
  if (!isOver || isBlank(design)) return null;
  return (
    <div className="-mb-2">
      <Button onClick={leaveStart}>
        <ArrowLeft aria-hidden="true" size={15} /> Back to {shownTitle(design)}
      </Button>
    </div>
  );
}

/** The ways to start other than a template. */
function OtherWays() {
  return (
    <div className="flex flex-col gap-2">
      <div className="flex flex-wrap justify-center gap-2 *:min-h-9 *:px-4">
        <Button look="accent" onClick={() => openDialog({ name: 'wizard', target: 'new design' })}>
          <WandSparkles aria-hidden="true" size={15} /> Create with the wizard
        </Button>
        <Button onClick={startOver}>
          <SquareDashed aria-hidden="true" size={15} /> Start with an empty design
        </Button>
        <Button onClick={() => openDialog({ name: 'open' })}>
          <FolderOpen aria-hidden="true" size={15} /> Open or import…
        </Button>
      </div>
      <TourOffer />
    </div>
  );
}

/** The larger examples, listed without thumbnails. */
function ProductionExamples() {
  return (
    <section aria-label="Production examples" className="flex flex-col gap-3">
      <h3 className="text-sm font-semibold">Production examples</h3>
      <ul className="grid gap-3.5 sm:grid-cols-2 lg:grid-cols-3">
        {productionExampleList.map((template) => (
          <li key={template.id}>
            <button
              type="button"
              onClick={() => void startFromExample(template.id)}
              className="flex h-full w-full flex-col rounded-xl border border-line bg-surface p-3.5 text-left transition-[border-color,box-shadow] hover:border-accent hover:shadow-raised"
            >
              <span className="text-sm font-semibold">{template.title}</span>
              <span className="mt-0.5 flex-1 text-sm text-muted">{template.summary}</span>
              <span className="mt-2 flex items-center gap-1.5 text-xs text-muted">
                <ServerIcon aria-hidden="true" size={13} /> {template.servers} servers
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
