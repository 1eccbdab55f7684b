import { TARGET_OS, type Design, type TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { LabeledSelect } from './LabeledSelect.tsx';
import { BOOTED_STORAGE } from '#core/model/bootedStorage.ts';

export function TargetOsField({ design }: { readonly design: Design }) {
  return (
    <LabeledSelect
      label="Target OS"
      help={`Determines packages and paths. ${describeTests(design)}`.trim()}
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
  return BOOTED_STORAGE[targetOs]
    ? 'The bundle’s README says what was tested on booted hosts.'
    : 'Checked offline only, not on booted hosts.';
}
