// The parts of the editor that the first diagram does not need. They are built into one file.
export { DiagramEditor } from '../features/editing/DiagramEditor.tsx';
export { EditTools } from '../features/editing/EditTools.tsx';
export { Inspector } from '../features/inspector/Inspector.tsx';
export { Outline } from '../features/outline/Outline.tsx';
export { Palette } from '../features/palette/Palette.tsx';
export { DetailTabs, Drawer } from './DetailTabs.tsx';
export { EditorTools } from './EditorTools.tsx';
