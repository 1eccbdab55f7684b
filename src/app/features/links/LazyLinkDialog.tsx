import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { useSaving } from '../../state/saving.ts';
import { useIncomingLink } from './incomingLink.ts';

const LinkDialog = lazyWithPreload(() => import('./LinkDialog.tsx').then((module) => module.LinkDialog));

/** Asks about a link to a design, once what this browser keeps has been brought back. */
export function LazyLinkDialog() {
  const fragment = useIncomingLink((state) => state.fragment);
  const isRestoring = useSaving((state) => state.phase === 'restoring');
  if (fragment === undefined || isRestoring) return null;
  return <LinkDialog key={fragment} fragment={fragment} />;
}
