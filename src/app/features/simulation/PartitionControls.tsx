import { Unplug } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { Analysis } from '#engine/analysis.ts';
import { partitionAction } from '#engine/offeredActions.ts';
import { areDisjoint, Server, Site } from '#kinds/common/index.ts';
import { addEvents } from '../../state/scenario.ts';
import { Button } from '../../ui/Button.tsx';
import { TargetSelect } from '../inspector/TargetSelect.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { useTarget } from './useTarget.ts';

/** Controls that cut a running server or location off from the whole network, or from one other server or location. */
export function PartitionControls({ analysis }: { readonly analysis: Analysis }) {
  const { index } = analysis;
  const [otherId, setOtherId] = useState('');
  const targets = useMemo(() => [...index.all(Site), ...index.all(Server)], [index]);
  const [elementId, setPickedId] = useTarget(targets);
  if (elementId === undefined) return null;
  const others = targets.filter(({ id }) => areDisjoint(id, elementId, index));
  const fromId = others.find(({ id }) => id === otherId)?.id;
  const action = partitionAction(analysis, { elementId, ...(fromId !== undefined && { fromId }) });
  return (
    <div role="group" aria-label="Network partition" className="flex flex-wrap items-center gap-1.5 text-sm">
      <TargetSelect
        index={index}
        elements={targets}
        aria-label="Location or server to cut off"
        className={`${INPUT_CLASSES} min-w-24 flex-1 basis-0`}
        value={elementId}
        onChange={(event) => setPickedId(event.target.value)}
      />
      <span className="text-muted">from</span>
      <TargetSelect
        index={index}
        elements={others}
        aria-label="Cut off from"
        className={`${INPUT_CLASSES} min-w-24 flex-1 basis-0`}
        value={fromId ?? ''}
        onChange={(event) => setOtherId(event.target.value)}
      >
        <option value="">everything</option>
      </TargetSelect>
      <Button onClick={() => addEvents(action)}>
        <Unplug aria-hidden="true" size={14} />
        {action.type === 'reconnect' ? 'Reconnect' : 'Cut connection'}
      </Button>
    </div>
  );
}
