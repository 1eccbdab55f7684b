import { createRoot } from 'react-dom/client';
import { lazyWithPreload } from './app/components/lazyWithPreload.tsx';
import { ErrorBoundary } from './app/shell/ErrorBoundary.tsx';
import { startTheme } from './app/state/theme.ts';
import './app/theme.css';
import { hideImeKeys } from './app/ui/hideImeKeys.ts';

// The app and the viewer share one initial chunk, so a static import would add the engine to the start page.
const ViewerPage = lazyWithPreload(() => import('./app/viewer/ViewerPage.tsx').then((module) => module.ViewerPage));

const root = document.getElementById('root');
if (!root) throw new Error('The page has no root element.');

startTheme();
hideImeKeys();
createRoot(root).render(
  <ErrorBoundary>
    <ViewerPage />
  </ErrorBoundary>,
);
