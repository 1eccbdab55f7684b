import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { IMPORTED_LABEL } from '#platform/persistence/versions.ts';
import { withDefaultLook } from '../../state/defaultLook.ts';
import { replaceInChosenStyle } from '../../state/diagramStyle.ts';
import { saveNow } from '../../state/saving.ts';
import { currentDesign, notify, useEditor } from '../../state/store.ts';
import { saveVersion } from '../../state/versions.ts';
import { Button } from '../../ui/Button.tsx';

/** Closes a preview and replaces the open design with the imported one. */
export function ReplaceButton({
  source,
  design,
  onClose,
}: {
  readonly source: string;
  readonly design: () => Design;
  readonly onClose: () => void;
}) {
  return (
    <Button
      look="accent"
      onClick={() => {
        onClose();
        replaceInChosenStyle(`Import ${source}`, withKeptLook(design()));
        const imported = currentDesign();
        if (imported.imported) saveAsImported(imported);
        notify(`Imported ${source}.`);
      }}
    >
      Replace design
    </Button>
  );
}

/** A graph keeps its own look. Configuration has none. */
function withKeptLook(design: Design): Design {
  return design.imported ? withDefaultLook(design) : design;
}

/** Saves the version that change plans start from. The design is saved with it, because a reload deletes versions without one. */
function saveAsImported(design: Design): void {
  const version = { text: printDesign(design), at: Date.now(), label: IMPORTED_LABEL };
  void saveVersion(useEditor.getState().designId, version, 'at once');
  void saveNow();
}
