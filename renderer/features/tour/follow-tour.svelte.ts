// Connects the tour to the Cluster screen. Call `followTour` while a component initializes.

import { getModel, getPage } from '../../state/context.ts';
import type { TourRequest } from '../../state/tour-feed.svelte.ts';
import { findTourStep, offerTour, type TourStep } from './tour-steps.ts';

export type ShownTour = {
  /** Null if the tour is neither in progress nor on offer. */
  readonly step: TourStep | null;
  /** Kills a broker as the tour's first step. It is defined only while the tour is on offer. */
  readonly begin: ((brokerId: number) => void) | undefined;
  send(request: TourRequest): void;
  leave(): void;
};

type TourScreen = {
  /** Whether the brokers' buttons are in view, and the headline has no result. */
  readonly canOffer: () => boolean;
  readonly dismissResult: () => void;
};

export function followTour({ canOffer, dismissResult }: TourScreen): ShownTour {
  const { appPreferences, drills, preferences, tour } = getPage();
  const model = getModel();
  const isWanted = $derived(appPreferences.isLoaded && !preferences.welcomed && !drills.isRunning && canOffer());
  const step = $derived.by(() => {
    if (tour.current !== null) return findTourStep(tour.current, model.current);
    return isWanted ? offerTour(model.current) : null;
  });
  return {
    get step() {
      return step;
    },
    get begin() {
      if (step === null || tour.current !== null) return undefined;
      return (brokerId: number) => void tour.send({ kind: 'begin', brokerId });
    },
    send(request) {
      // The last step's result would be taken for that of the new producer.
      if (request.kind === 'startProducer') dismissResult();
      void tour.send(request);
    },
    leave() {
      preferences.welcomed = true;
      if (tour.current !== null) void tour.end();
    },
  };
}
