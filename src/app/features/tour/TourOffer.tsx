import { Compass } from 'lucide-react';
import { useShell } from '../../state/shellState.ts';
import { Button } from '../../ui/Button.tsx';
import { endTour, startTour, useTour } from './tour.ts';

/** Offers the tour to first-time visitors. */
export function TourOffer() {
  const isOffered = useTour((state) => state.isOffered);
  // A user who already has a design is not a first-time visitor.
  const hasDesign = useShell((state) => state.startOver !== undefined);
  if (!isOffered || hasDesign) return null;
  return (
    <section aria-label="Tour" className="flex flex-wrap items-center justify-center gap-x-1 text-sm text-muted">
      New to Quorate?
      <Button look="word" onClick={() => void startTour()}>
        <Compass aria-hidden="true" size={15} /> Take the tour
      </Button>
      <Button look="quiet" className="font-normal text-muted!" onClick={endTour}>
        Not now
      </Button>
    </section>
  );
}
