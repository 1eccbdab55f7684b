import { useState } from 'react';
import type { Design } from '#core/model/design.ts';
import type { OmittedFinding } from '#core/model/documentSettings.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Finding } from '#core/rules/rule.ts';
import { keyOfFinding, optionalFindings } from '#document/riskBlocks.ts';
import { Fold } from '../../ui/Fold.tsx';
import { CheckRow } from './CheckRow.tsx';
import { storeSettings } from './storeSettings.ts';

/** Of more findings of one rule, only all can be left out. */
const MAX_SINGLE = 50;

/** Chooses the warnings and infos that the document prints. */
export function FindingFields({
  design,
  findings,
}: {
  readonly design: Design;
  readonly findings: readonly Finding[];
}) {
  const [isOpen, setOpen] = useState(false);
  const all = [...new Map(optionalFindings(findings).map((one) => [keyOfFinding(one), one])).values()];
  const omitted = new Set(design.document?.omittedFindings?.map(keyOfFinding));
  const isPrinted = (one: Finding): boolean => !omitted.has(keyOfFinding(one));
  const choose = (some: readonly Finding[], isOn: boolean): void =>
    storeSettings(`${isOn ? 'Show' : 'Hide'} “${some[0]?.title}” in the document`, {
      omittedFindings: all
        .filter((one) => (some.includes(one) ? !isOn : !isPrinted(one)))
        .map(({ ruleId, elementId }): OmittedFinding => ({ ruleId, elementId })),
    });
  if (all.length === 0) return null;
  return (
    <Fold
      title={`Warnings and infos (${all.filter(isPrinted).length} of ${all.length} printed)`}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      {isOpen &&
        [...groupBy(all, ({ ruleId }) => ruleId)].map(([ruleId, alike]) => (
          <div key={ruleId}>
            <CheckRow isOn={alike.some(isPrinted)} onChange={(isOn) => choose(alike, isOn)}>
              {alike[0].title}
            </CheckRow>
            <div className="pl-5 text-muted">
              {alike.length > 1 &&
                alike.length <= MAX_SINGLE &&
                alike.map((one) => (
                  <CheckRow key={one.elementId} isOn={isPrinted(one)} onChange={(isOn) => choose([one], isOn)}>
                    {one.message}
                  </CheckRow>
                ))}
            </div>
          </div>
        ))}
    </Fold>
  );
}
