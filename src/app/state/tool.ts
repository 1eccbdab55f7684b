import { createStore } from '../ui/createStore.ts';

/** The pointer mode of the diagram: select and move boxes; add to the selection by click, tap or marquee; or pan. */
export type Tool = 'select' | 'several' | 'hand';

const useToolState = createStore<{ readonly tool: Tool }>(() => ({ tool: 'select' }));

/** The active pointer tool. */
export function useTool(): Tool {
  return useToolState((state) => state.tool);
}

/** The active pointer tool, for event handlers. */
export function activeTool(): Tool {
  return useToolState.getState().tool;
}

export function setTool(tool: Tool): void {
  useToolState.setState({ tool });
}
