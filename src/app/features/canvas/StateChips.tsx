import { Ban, Lock, LockOpen, PowerOff, Zap } from 'lucide-react';
import type { ElementState } from '../../state/elementState.ts';
import { findingsByBox, useFindingCount } from '../../state/findings/findingCounts.ts';
import { FindingsBadge } from '../findings/FindingsBadge.tsx';
import type { BoxContent } from './canvasNodes.ts';
import { NoteMarker } from './NoteMarker.tsx';

const CHIP =
  'box-detail inline-flex shrink-0 items-center gap-0.5 rounded-sm px-1 py-px text-[11px] leading-tight font-medium';

/** Role, failure, access and findings of a box: always an icon or a word beside the colour. */
export function StateChips({ data }: { readonly data: BoxContent }) {
  const { state } = data;
  const findings = useFindingCount(findingsByBox, data.element.id);
  return (
    <span aria-hidden="true" className="box-marks ml-auto flex shrink-0 items-center gap-1">
      {state.role !== undefined && !state.failed && <span className={`${CHIP} bg-hover text-muted`}>{state.role}</span>}
      {state.failed ? (
        <span className={`${CHIP} bg-bad-soft text-bad`}>
          {state.fenced ? <PowerOff size={11} /> : <Zap size={11} />}
          {state.fenced ? 'off' : 'failed'}
        </span>
      ) : (
        !data.isAway && (data.showsAccess || state.access !== 'read-write') && <Access access={state.access} />
      )}
      <NoteMarker note={data.note} />
      <FindingsBadge elementId={data.element.id} findings={findings} />
    </span>
  );
}

function Access({ access }: { readonly access: ElementState['access'] }) {
  if (access === undefined) return null;
  if (access === 'none') {
    return (
      <span title="Not accessible on this server" className={`${CHIP} text-bad`}>
        <Lock size={11} />
        no access
      </span>
    );
  }
  const isWritable = access === 'read-write';
  return (
    <span
      title={isWritable ? 'Read-write on this server' : 'Read-only on this server'}
      className={`${CHIP} ${isWritable ? 'text-good' : 'text-warn'}`}
    >
      {isWritable ? <LockOpen size={11} /> : <Ban size={11} />}
      {isWritable ? 'rw' : 'ro'}
    </span>
  );
}
