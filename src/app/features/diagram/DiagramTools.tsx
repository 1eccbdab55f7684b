import { Expand, Info, Maximize, Palette, PanelsTopLeft, Shrink, ZoomIn, ZoomOut } from 'lucide-react';
import { memo, type ComponentType } from 'react';
import { STYLE_NAMES, STYLES } from '#core/model/views.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import { setDiagramStyle, toggleLegend, useDiagramStyle } from '../../state/diagramStyle.ts';
import { openDialog } from '../../state/shellState.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { useFullScreen } from '../../ui/useFullScreen.ts';
import { toggleFullScreen } from './fullScreen.ts';
import { ZOOM_STEP } from './useViewRegistration.ts';
import type { ViewportControls } from './useViewport.ts';

interface ViewProps {
  readonly style: DrawingStyle;
  readonly hasLook: boolean;
  readonly extra: ComponentType | undefined;
  /** True while there are no tabs, which have their own button for it. */
  readonly canAddView: boolean;
}

type Props = ViewProps & Pick<ViewportControls, 'zoomBy' | 'fit'> & { readonly scale: number };

/** The toolbar above the diagram: its style, the legend, zoom and full screen. */
export const DiagramTools = memo(function DiagramTools({ scale, zoomBy, fit, ...rest }: Props) {
  const isFull = useFullScreen();
  return (
    <div className="@container flex min-h-10 shrink-0 flex-wrap items-center gap-x-1 border-b border-line bg-surface px-2">
      <ViewTools {...rest} />
      <span className="grow" />
      <IconButton icon={ZoomOut} label="Zoom out" onClick={() => zoomBy(1 / ZOOM_STEP)} />
      <output aria-label="Zoom" className="w-11 text-center text-xs tabular-nums text-muted max-sm:sr-only">
        {Math.round(scale * 100)}%
      </output>
      <IconButton icon={ZoomIn} label="Zoom in" onClick={() => zoomBy(ZOOM_STEP)} />
      <IconButton icon={Maximize} label="Fit diagram" onClick={() => fit()} />
      {document.fullscreenEnabled && (
        <IconButton
          icon={isFull ? Shrink : Expand}
          label={isFull ? 'Exit full screen' : 'Show diagram in full screen'}
          className="max-sm:hidden"
          onClick={() => void toggleFullScreen()}
        />
      )}
    </div>
  );
});

/** The tools that do not change with the scale, which many edits change. */
const ViewTools = memo(function ViewTools({ style, hasLook, extra: Extra, canAddView }: ViewProps) {
  const hasLegend = useDiagramStyle((state) => state.hasLegend);
  return (
    <>
      <div role="radiogroup" aria-label="Diagram style" className="flex rounded-md bg-sunken p-0.5 text-xs">
        {STYLES.map((value) => (
          <label
            key={value}
            className="cursor-pointer rounded px-2 py-1 text-muted has-checked:bg-raised has-checked:font-semibold has-checked:text-ink has-checked:shadow-sm has-focus-visible:outline-2 has-focus-visible:outline-accent"
          >
            <input
              type="radio"
              name="diagram-style"
              value={value}
              checked={value === style}
              onChange={() => setDiagramStyle(value)}
              className="sr-only"
            />
            {STYLE_NAMES[value]}
          </label>
        ))}
      </div>
      {hasLook && (
        <Button look="quiet" title="Font, colors, shapes and wording" onClick={() => openDialog({ name: 'look' })}>
          <Palette aria-hidden="true" size={15} /> Look…
        </Button>
      )}
      <IconButton
        icon={Info}
        label="Legend"
        aria-expanded={hasLegend}
        className={hasLegend ? 'bg-accent-soft text-ink' : ''}
        onClick={toggleLegend}
      />
      {Extra && <Extra />}
      {canAddView && (
        <IconButton
          icon={PanelsTopLeft}
          label="Add view…"
          className="max-sm:hidden"
          onClick={() => openDialog({ name: 'view', isNew: true })}
        />
      )}
    </>
  );
});
