const LOOK_AGAIN_MS = 3_600_000;

/** The callbacks for service worker updates. */
interface Listener {
  /** A newer build is installed and waiting. `activate` activates it for all tabs. */
  readonly onWaiting: (activate: () => void) => void;
  /** Another build has been activated, so the page must reload to run it. */
  readonly onReplaced: () => void;
}

/** Registers a service worker that caches this build for offline use, and checks for updates every hour. */
export async function registerWorker({ onWaiting, onReplaced }: Listener): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const { serviceWorker } = navigator;
  let hadController = serviceWorker.controller !== null;
  serviceWorker.addEventListener('controllerchange', () => {
    // The first service worker is of the same build as the page, so no reload is needed.
    if (hadController) onReplaced();
    hadController = true;
  });
  const registration = await serviceWorker.register(new URL('sw.js', document.baseURI));
  const offer = (): void => {
    const { waiting } = registration;
    const { controller } = serviceWorker;
    // WebKit can still list the first worker as waiting when it already controls the page.
    if (waiting && controller && waiting !== controller) onWaiting(() => waiting.postMessage('activate'));
  };
  offer();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', offer);
  });
  const lookAgain = (): void => void registration.update().catch(() => undefined);
  setInterval(lookAgain, LOOK_AGAIN_MS);
  addEventListener('online', lookAgain);
}
