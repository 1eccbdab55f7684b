import { ListTree } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { openOutline, showNarrowTab, useShell, type NarrowTab } from '../state/shellState.ts';
import { FindingsCount } from './FindingsCount.tsx';
import { DetailTabs } from './lazyEditorParts.tsx';
import { DiagramArea, OutlineArea, PaletteArea } from './Workspace.tsx';

const TABS: readonly { readonly id: NarrowTab; readonly label: string }[] = [
  { id: 'diagram', label: 'Diagram' },
  { id: 'details', label: 'Details' },
];

/** The workspace for screens narrower than 64 rem (1024 pixels at the default font size). It shows one pane at a time. */
export function NarrowWorkspace() {
  const open = useShell((state) => state.narrowTab);
  return (
    <main className="h-full min-h-0">
      <Tabs.Root
        value={open}
        onValueChange={(value) => {
          const tab = TABS.find(({ id }) => id === value);
          if (tab) showNarrowTab(tab.id);
        }}
        className="flex h-full flex-col"
      >
        <Tabs.List aria-label="Panels" className="flex shrink-0 border-b border-line bg-surface">
          {TABS.map((tab) => (
            <Tabs.Trigger
              key={tab.id}
              value={tab.id}
              className="flex min-h-11 flex-1 items-center justify-center gap-1.5 border-b-2 border-transparent text-sm font-medium text-muted data-[state=active]:border-accent data-[state=active]:text-ink"
            >
              {tab.label}
              {tab.id === 'details' && <FindingsCount />}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        <Tabs.Content value="diagram" className="flex min-h-0 flex-1 max-sm:flex-col-reverse">
          <BuildTools />
          <div className="min-h-0 min-w-0 flex-1">
            <DiagramArea />
          </div>
        </Tabs.Content>
        <Tabs.Content value="details" className="min-h-0 flex-1">
          <DetailTabs />
        </Tabs.Content>
      </Tabs.Root>
    </main>
  );
}

/** The palette as one horizontally scrolling row. Swiping up drags an item to the diagram. */
const PALETTE_ROW =
  'max-sm:flex-1 max-sm:overflow-x-auto max-sm:[&_[role=toolbar]]:w-max max-sm:[&_[role=toolbar]]:flex-row max-sm:[&_[role=toolbar]]:gap-1 max-sm:[&_[role=toolbar]]:p-1.5 max-sm:[&_button]:[touch-action:pan-x] max-sm:[&_button]:px-2.5 max-sm:[&_button]:whitespace-nowrap';

/** The palette and the outline: a column beside the diagram or, on a phone, a row below it with a collapsible outline. */
function BuildTools() {
  const isOutlineOpen = useShell((state) => state.isOutlineOpen);
  return (
    <div className="flex border-line bg-surface max-sm:flex-wrap max-sm:border-t sm:w-56 sm:shrink-0 sm:flex-col sm:border-r">
      <button
        type="button"
        aria-expanded={isOutlineOpen}
        onClick={() => openOutline(!isOutlineOpen)}
        className="flex items-center gap-1.5 border-r border-line px-3 text-xs font-medium aria-expanded:text-accent sm:hidden"
      >
        <ListTree aria-hidden="true" size={16} /> Outline
      </button>
      <PaletteArea className={`min-w-0 sm:min-h-0 sm:flex-1 sm:overflow-y-auto ${PALETTE_ROW}`} />
      <OutlineArea
        className={`overflow-y-auto border-line max-sm:max-h-[35vh] max-sm:basis-full sm:min-h-0 sm:flex-1 sm:border-t ${isOutlineOpen ? 'max-sm:border-t' : 'max-sm:hidden'}`}
      />
    </div>
  );
}
