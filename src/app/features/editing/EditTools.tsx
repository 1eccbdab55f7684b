import { Hand, Layers, LayoutGrid, SquareDashedMousePointer, type LucideIcon } from 'lucide-react';
import { autoArrange } from '../../commands/arrangeBoxes.ts';
import { LAYERS, showPreset, toggleLayer, useHiddenLayers } from '../../commands/showLayers.ts';
import { setTool, useTool, type Tool } from '../../state/tool.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { Menu, MenuItem, MenuToggle } from '../../ui/Menu.tsx';

/** The toolbar buttons for editing, which the read-only viewer omits. */
export function EditTools() {
  return (
    <>
      <LayersMenu />
      <ToolButton
        tool="several"
        icon={SquareDashedMousePointer}
        label="Multi-select tool: click or tap to add elements"
      />
      <ToolButton tool="hand" icon={Hand} label="Pan tool: drag to move the view" />
      <IconButton icon={LayoutGrid} label="Auto-arrange" onClick={autoArrange} />
    </>
  );
}

function LayersMenu() {
  const hidden = useHiddenLayers();
  const count = LAYERS.filter(({ id }) => hidden.includes(id)).length;
  const trigger = (
    <Button look="quiet" className="shrink-0 whitespace-nowrap">
      <Layers aria-hidden="true" size={15} />
      <span className="max-sm:sr-only">
        Layers{count > 0 && <span className="@max-[54rem]:sr-only"> ({count} hidden)</span>}
      </span>
    </Button>
  );
  return (
    <Menu trigger={trigger}>
      <MenuItem label="Show all layers" disabled={count === 0} onSelect={() => showPreset('everything')} />
      {LAYERS.map((layer) => (
        <MenuToggle
          key={layer.id}
          label={layer.label}
          isOn={!hidden.includes(layer.id)}
          onToggle={() => toggleLayer(layer)}
        />
      ))}
    </Menu>
  );
}

function ToolButton({ tool, icon, label }: { readonly tool: Tool; readonly icon: LucideIcon; readonly label: string }) {
  const isActive = useTool() === tool;
  return (
    <IconButton
      icon={icon}
      label={label}
      aria-pressed={isActive}
      className="aria-pressed:bg-accent-soft aria-pressed:text-accent"
      onClick={() => setTool(isActive ? 'select' : tool)}
    />
  );
}
