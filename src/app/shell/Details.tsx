import { Tabs } from 'radix-ui';
import type { ComponentType, ReactNode } from 'react';
import { showTab, type DetailTab } from '../state/shellState.ts';
import { testIds } from '../ui/testIds.ts';
import { FindingsCount } from './FindingsCount.tsx';

export interface DetailPanel {
  readonly id: DetailTab;
  readonly label: string;
  readonly panel: ComponentType;
}

/** Panels in tabs, one at a time. `children` are placed beside the tabs. */
export function Details({
  panels,
  tab,
  children,
}: {
  readonly panels: readonly DetailPanel[];
  /** The open tab. Falls back to the first tab if it is not in `panels`. If undefined, only the tab row is shown. */
  readonly tab: DetailTab | undefined;
  readonly children?: ReactNode;
}) {
  const open = tab && (panels.find(({ id }) => id === tab) ?? panels[0]);
  return (
    <Tabs.Root
      value={open?.id ?? ''}
      // Moving the focus across a closed drawer must not open it.
      activationMode={open ? 'automatic' : 'manual'}
      onValueChange={(value) => {
        const chosen = panels.find(({ id }) => id === value);
        if (chosen) showTab(chosen.id);
      }}
      data-test={testIds.details}
      className="flex h-full min-h-0 flex-col overflow-hidden bg-surface"
    >
      <div className="@container flex shrink-0 items-center border-b border-line pr-1">
        <Tabs.List aria-label="Details" className="flex min-w-0 flex-1 gap-0.5 overflow-x-auto px-1 @md:px-2">
          {panels.map((panel) => (
            <Tabs.Trigger
              key={panel.id}
              value={panel.id}
              className="flex items-center gap-1.5 border-b-2 border-transparent px-1.5 py-2 lg:h-8 lg:py-0 @md:px-2.5 text-sm font-medium text-muted hover:text-ink focus-visible:-outline-offset-2 data-[state=active]:border-accent data-[state=active]:text-ink"
            >
              {panel.label}
              {panel.id === 'findings' && <FindingsCount />}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {children}
      </div>
      {panels.map(({ id, panel: Panel }) => (
        <Tabs.Content key={id} value={id} className="min-h-0 flex-1 overflow-y-auto">
          <Panel />
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}
