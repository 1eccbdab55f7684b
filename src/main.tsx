import { startTransition } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { App } from './app/shell/App.tsx';
import { watchForLinks } from './app/features/links/incomingLink.ts';
import { preloadEditor } from './app/shell/LazyEditor.tsx';
import { setEditorLoader } from './app/state/editorLoader.ts';
import { openDialog } from './app/state/shellState.ts';
import { startTheme } from './app/state/theme.ts';
import { saveNow, startAutosave } from './app/state/saving.ts';
import { watchForUpdates } from './app/state/updating.ts';
import { resetState } from './app/ui/createStore.ts';
import { hideImeKeys } from './app/ui/hideImeKeys.ts';
import { lastOpenId } from './platform/persistence/lastOpen.ts';
import './app/theme.css';

const root = document.getElementById('root');
if (!root) throw new Error('The page has no root element.');

startTheme();
hideImeKeys();
setEditorLoader(preloadEditor);
// The last visit's design will be opened, so load the editor while the design is being read.
if (lastOpenId() !== undefined) void preloadEditor().catch(() => undefined);
void startAutosave((text, id) => openDialog({ name: 'lost', text, id }));
watchForLinks();
const page = createRoot(root);
// Render in a transition, so that a slow device stays responsive.
startTransition(() => page.render(<App />));
// On a first visit, the offline cache waits for the first diagram or for a pause on the start page.
if ('serviceWorker' in navigator && navigator.serviceWorker.controller) watchForUpdates();
if (navigator.webdriver) Object.assign(window, { restartApp });

/** Lets the browser tests share one load of the app; see e2e/support/sharedPage.ts. They empty the storage in `whileStopped`. */
async function restartApp(whileStopped: () => Promise<void>): Promise<void> {
  flushSync(() => page.render(null));
  resetState();
  await saveNow();
  await whileStopped();
  // Again, because the preferences are read from the storage.
  resetState();
  flushSync(() => page.render(<App />));
}
