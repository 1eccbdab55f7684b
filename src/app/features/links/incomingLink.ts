import { isDesignLink } from '#formats/link/linkPrefix.ts';
import { createStore } from '../../ui/createStore.ts';

/** The URL fragment of a share link that the user has not yet accepted or dismissed, if any. */
export const useIncomingLink = createStore<{ readonly fragment: string | undefined }>(() => ({ fragment: undefined }));

/** Detects share links in the initial URL and in later changes of its fragment. */
export function watchForLinks(): void {
  const look = (): void => {
    if (isDesignLink(location.hash)) useIncomingLink.setState({ fragment: location.hash });
  };
  addEventListener('hashchange', look);
  look();
}

/** Removes the handled link from the URL, so that a reload does not ask again. */
export function clearIncomingLink(): void {
  const url = new URL(location.href);
  url.searchParams.delete('view');
  history.replaceState(history.state, '', url.pathname + url.search);
  useIncomingLink.setState({ fragment: undefined });
}
