import { Panel, useReactFlow } from '@xyflow/react';
import { Hand, LayoutGrid, Maximize, Minus, Plus, SquareDashedMousePointer, type LucideIcon } from 'lucide-react';
import { useEffect } from 'react';
import { autoArrange } from '../../commands/arrangeBoxes.ts';
import { setTool, useTool, type Tool } from '../../state/tool.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { registerView } from '../../ui/imageView.ts';
import { useFit } from './useFit.ts';

/** Zoom, fit and tools, at the lower left corner; the same by keys. */
export function ZoomTools() {
  const { zoomIn, zoomOut, zoomTo } = useReactFlow();
  const fit = useFit();
  useEffect(() => {
    registerView('canvas', {
      zoomIn: () => void zoomIn(),
      zoomOut: () => void zoomOut(),
      zoomToActualSize: () => void zoomTo(1),
      fitAll: () => fit(),
      fit,
    });
    return () => registerView('canvas', undefined);
  }, [zoomIn, zoomOut, zoomTo, fit]);
  return (
    <Panel position="bottom-left">
      <div role="toolbar" aria-label="Canvas controls" className="flex rounded-lg border border-line bg-raised p-0.5">
        <IconButton icon={Plus} label="Zoom in" onClick={() => void zoomIn()} />
        <IconButton icon={Minus} label="Zoom out" onClick={() => void zoomOut()} />
        <IconButton icon={Maximize} label="Zoom to fit" onClick={() => fit()} />
        <ToolButton
          tool="several"
          icon={SquareDashedMousePointer}
          label="Multi-select tool: click or tap to add elements"
        />
        <ToolButton tool="hand" icon={Hand} label="Pan tool: drag to move the view" />
        <IconButton icon={LayoutGrid} label="Auto-arrange" onClick={autoArrange} />
      </div>
    </Panel>
  );
}

/** Takes up a tool, or puts it back. */
function ToolButton({ tool, icon, label }: { readonly tool: Tool; readonly icon: LucideIcon; readonly label: string }) {
  const isTaken = useTool() === tool;
  return (
    <IconButton
      icon={icon}
      label={label}
      aria-pressed={isTaken}
      className="aria-pressed:bg-accent-soft aria-pressed:text-accent"
      onClick={() => setTool(isTaken ? 'select' : tool)}
    />
  );
}
