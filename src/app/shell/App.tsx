import { LazyLinkDialog } from '../features/links/LazyLinkDialog.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { Shell } from './Shell.tsx';

/** The page: the shell, the question about a link, and what stands in for them if they fail. */
export function App() {
  return (
    <ErrorBoundary>
      <Shell />
      <LazyLinkDialog />
    </ErrorBoundary>
  );
}
