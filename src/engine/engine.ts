export { engine } from './editorEngine.ts';
