import { TARGET_OS, type Design, type TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { LabeledSelect } from './LabeledSelect.tsx';
import { BOOTED_STORAGE } from '#core/model/bootedStorage.ts';
import { joinNames } from '#core/rules/formatNames.ts';

export function TargetOsField({ design }: { readonly design: Design }) {
  return (
    <LabeledSelect
      label="Target OS"
      help={`Determines the packages, paths and service names in the bundle. ${describeTests(design)}`}
      value={design.imported?.targetOsUnknown ? 'unknown' : design.targetOs}
      options={
        { ...(design.imported?.targetOsUnknown && { unknown: 'Unknown' }), ...TARGET_OS } as Record<
          TargetOs | 'unknown',
          string
        >
      }
      onChoose={(targetOs) => {
        if (targetOs !== 'unknown') commit(`Set target OS to ${TARGET_OS[targetOs]}`, engine.setTargetOs(targetOs));
      }}
    />
  );
}

function describeTests({ targetOs, imported }: Design): string {
  if (imported?.targetOsUnknown) return '';
  const booted = BOOTED_STORAGE[targetOs];
  return booted
    ? `Failover was tested on booted hosts with this system for ${joinNames(booted)}.`
    : 'Bundles for this system were checked offline only, never on booted hosts.';
}
