import { startTransition } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app/shell/App.tsx';
import { watchForLinks } from './app/features/links/incomingLink.ts';
import { preloadEditor } from './app/shell/LazyEditor.tsx';
import { setEditorLoader } from './app/state/editorLoader.ts';
import { openDialog } from './app/state/shellState.ts';
import { startTheme } from './app/state/theme.ts';
import { startSaving } from './app/state/saving.ts';
import { startUpdating } from './app/state/updating.ts';
import { lastOpenId } from './platform/persistence/lastOpen.ts';
import './app/theme.css';

const root = document.getElementById('root');
if (!root) throw new Error('The page has no root element.');

startTheme();
setEditorLoader(preloadEditor);
// A design of the last visit is going to be worked on: what it takes is fetched while the design is read.
if (lastOpenId() !== undefined) void preloadEditor().catch(() => undefined);
void startSaving((text, id) => openDialog({ name: 'lost', text, id }));
watchForLinks();
const page = createRoot(root);
// In slices: a slow device answers in between.
startTransition(() => page.render(<App />));
// The dev server changes its files all the time; only a build is kept.
if (import.meta.env.PROD) startUpdating();
