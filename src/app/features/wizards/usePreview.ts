import { useDeferredValue, useMemo } from 'react';
import type { Design } from '#core/model/design.ts';
import type { WizardRequest } from '#templates/wizards/wizard.ts';
import { previewWizard, type Preview } from '../../state/jobs/previewWizard.ts';
import { isSmall } from '../../state/isSmall.ts';
import { useJob, type LiveJob } from '../../state/jobs/useJob.ts';

/** Tries the wizard on a design. While the user types, the result may lag behind. */
export function usePreview(design: Design, wanted: WizardRequest): LiveJob<Preview> {
  const latest = useDeferredValue(wanted);
  const input = useMemo(() => ({ design, wizardId: latest.wizard.id, values: latest.values }), [design, latest]);
  return useJob('previewWizard', input, isSmall(design) ? previewWizard : undefined);
}
