import type { DiagramAppearance } from '#diagram/model/theme.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { createStore } from '../../ui/createStore.ts';

/**
 * The style and background of downloaded diagrams, shared by the DOT tab and the Export dialog. The style matches the screen until the user changes
 * it.
 */
export const useDiagramOptions = createStore<DiagramAppearance>(() => ({
  style: useDiagramStyle.getState().style,
  theme: 'light',
}));

useDiagramStyle.subscribe(({ style }) => useDiagramOptions.setState({ style }));
