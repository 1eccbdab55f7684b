import type { ReactNode } from 'react';
import { shownTitle } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { countFindings } from '../../state/findings/countFindings.ts';
import { Fold, useOpenFolds } from '../../ui/Fold.tsx';
import { formatSeverities } from '../../ui/severity.ts';
import { DesignSettings } from './DesignSettings.tsx';

/** The types that say what a design is, in the singular. */
const MAIN_TYPES: Readonly<Record<string, string>> = {
  server: 'server',
  cluster: 'cluster',
  'drbd-resource': 'DRBD resource',
  'gluster-volume': 'GlusterFS volume',
  'san-array': 'SAN array',
  filer: 'NAS filer',
  'nfs-server': 'NFS server',
  service: 'service',
};

const FOLD = 'settings';

/** The inspector while nothing is selected: what the design is, what to do next, and its folded settings. */
export function DesignPage({ index }: { readonly index: DesignIndex }) {
  const [open, setOpen] = useOpenFolds([FOLD]);
  const isEmpty = index.elements.length === 0;
  return (
    <div className="flex flex-col gap-3">
      <header>
        <h2 className="text-sm font-semibold break-words">{shownTitle(index.design)}</h2>
        <p className="mt-0.5 text-sm text-muted">{describeContents(index)}</p>
      </header>
      <dl className="flex flex-col gap-2.5 border-t border-line pt-3 text-sm">
        <Step name="Build">
          {isEmpty
            ? 'Drag a server or a storage type from the palette onto the diagram.'
            : 'Drag from the palette onto the diagram. Select a box to edit it.'}
        </Step>
        <Step name="Check">{isEmpty ? 'Findings appear below the diagram as you build.' : <CheckStep />}</Step>
        <Step name="Export">
          Enter your own addresses under Hosts. Export has the picture, the document and the configuration.
        </Step>
      </dl>
      <Fold
        title="Design settings"
        className="border-t border-line pt-2"
        open={open.length > 0}
        onToggle={({ currentTarget }) => setOpen(FOLD, currentTarget.open)}
      >
        <DesignSettings design={index.design} />
      </Fold>
    </div>
  );
}

function Step({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt className="font-medium">{name}</dt>
      <dd className="text-muted">{children}</dd>
    </div>
  );
}

function CheckStep() {
  const problems = formatSeverities({ ...countFindings(useFindings()), info: 0 });
  return problems === ''
    ? 'Open Simulation to see what happens when a server fails.'
    : `Open Findings to resolve ${problems}.`;
}

/** "2 servers, 1 cluster, 1 DRBD resource" */
function describeContents({ elements }: DesignIndex): string {
  if (elements.length === 0) return 'The design is empty.';
  const byType = groupBy(elements, ({ type }) => type);
  const counted = (count: number, noun: string): string => `${count}\u00a0${noun}${count === 1 ? '' : 's'}`;
  const parts = Object.entries(MAIN_TYPES).flatMap(([type, noun]) => {
    const count = byType.get(type)?.length;
    return count === undefined ? [] : [counted(count, noun)];
  });
  return parts.join(', ') || counted(elements.length, 'element');
}
