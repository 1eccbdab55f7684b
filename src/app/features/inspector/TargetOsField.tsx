import { TARGET_OS, type Design, type TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { LabeledSelect } from './LabeledSelect.tsx';

export function TargetOsField({ design }: { readonly design: Design }) {
  return (
    <LabeledSelect
      label="Target OS"
      help="Determines the packages, paths and service names in the bundle. Failover was tested on booted hosts for single-primary DRBD and a SAN on Debian 12, and for dual-primary DRBD and a NAS on Debian 13. Everything else, including SELinux, is checked offline only."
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
