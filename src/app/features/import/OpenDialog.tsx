import { Download } from 'lucide-react';
import { useId, useState } from 'react';
import collectScript from '../../../import/config/collect.sh?raw';
import { downloadFile } from '#platform/files.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { createStore } from '../../ui/createStore.ts';
import { Fold } from '../../ui/Fold.tsx';
import { FileChoosers } from './FileChoosers.tsx';
import { openFilePicker } from './filePicker.ts';
import { openConfigFiles } from './openConfigFiles.ts';

/** The pasted text that could not be opened, kept so that the user can correct it. */
const useRefused = createStore<{ readonly text: string }>(() => ({ text: '' }));

async function openPasted(text: string): Promise<void> {
  useRefused.setState({ text });
  const { openText } = await import('../../commands/openText.ts');
  if ((await openText(text, 'the pasted text')) !== undefined) useRefused.setState({ text: '' });
}

const TITLES = { open: 'Open', paste: 'Paste text', 'import-config': 'Import a running cluster' } as const;

/** Opens anything that Quorate reads, as files, a folder or text. `purpose` decides what has the focus and what is unfolded. */
export function OpenDialog({
  purpose,
  onClose,
}: {
  readonly purpose: keyof typeof TITLES;
  readonly onClose: () => void;
}) {
  const id = useId();
  const [text, setText] = useState(() => useRefused.getState().text);
  return (
    <Dialog title={TITLES[purpose]} wide isSteady onClose={onClose}>
      <form
        className="flex flex-col gap-3 text-sm"
        onSubmit={(event) => {
          event.preventDefault();
          onClose();
          void openPasted(text);
        }}
      >
        <p>
          Open a design, a backup, a DOT graph, a list of hosts, or the configuration of a running cluster. Anything
          unrecognized is listed before your design is replaced. You can also drop files anywhere on the page.
        </p>
        <FileChoosers
          hasFocus={purpose !== 'paste'}
          onChoose={(files) => void openConfigFiles(files)}
          // Only the page's own picker yields a file that can be saved in place.
          onPickFiles={
            purpose === 'import-config'
              ? undefined
              : () => {
                  onClose();
                  openFilePicker();
                }
          }
        />
        <label htmlFor={id} className="-mb-2 text-muted">
          Or paste the text. Command output may include its shell prompts.
        </label>
        <textarea
          id={id}
          data-autofocus={purpose === 'paste' || undefined}
          spellCheck={false}
          className={`${INPUT_CLASSES} font-mono text-xs ${purpose === 'paste' ? 'min-h-64' : 'min-h-28'}`}
          placeholder="resource r0 { … }"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <Fold title="Collect the files of a running cluster" open={purpose === 'import-config'}>
          <p>
            Quorate reads the configuration of DRBD, drbd-reactor, Pacemaker, Corosync, GlusterFS, NFS and multipath,
            also from a ZIP archive, and removes passwords. Run this read-only script as root on each host, then choose
            all of its output files.
          </p>
          <code className="rounded-md bg-sunken px-2.5 py-1.5 font-mono text-xs">
            sh quorate-collect.sh &gt;"$(uname -n).txt"
          </code>
          <Button className="self-start" onClick={() => downloadFile('quorate-collect.sh', collectScript)}>
            <Download aria-hidden="true" size={15} /> Download the script
          </Button>
        </Fold>
        <DialogActions>
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" look="accent" disabled={text.trim() === ''}>
            Open
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
