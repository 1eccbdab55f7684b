import { Tabs } from 'radix-ui';
import type { ComponentType, ReactNode } from 'react';
import { showTab, useShell, type DetailTab } from '../state/shellState.ts';
import { testIds } from '../ui/testIds.ts';
import { FindingsCount } from './FindingsCount.tsx';

/** One of the panels below the figure. */
export interface DetailPanel {
  readonly id: DetailTab;
  readonly label: string;
  readonly panel: ComponentType;
}

/** Panels in tabs, one at a time; the first where the one last opened is not among them. `children` stand beside the tabs. */
export function Details({
  panels,
  children,
}: {
  readonly panels: readonly DetailPanel[];
  readonly children?: ReactNode;
}) {
  const wanted = useShell((state) => state.detailTab);
  const open = panels.find(({ id }) => id === wanted) ?? panels[0];
  return (
    <Tabs.Root
      value={open?.id ?? ''}
      onValueChange={(value) => {
        const chosen = panels.find(({ id }) => id === value);
        if (chosen) showTab(chosen.id);
      }}
      data-test={testIds.details}
      data-pane="details"
      className="flex h-full min-h-0 flex-col bg-surface"
    >
      <div className="@container flex shrink-0 items-center border-b border-line pr-1">
        <Tabs.List aria-label="Details" className="flex min-w-0 flex-1 gap-0.5 overflow-x-auto px-1 @md:px-2">
          {panels.map((panel) => (
            <Tabs.Trigger
              key={panel.id}
              value={panel.id}
              className="-mb-px flex items-center gap-1.5 border-b-2 border-transparent px-1.5 py-2 @md:px-2.5 text-sm font-medium text-muted hover:text-ink data-[state=active]:border-accent data-[state=active]:text-ink"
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
