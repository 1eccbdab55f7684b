import { useId, useState } from 'react';
import { openText } from '../../commands/openText.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { Button } from '../../ui/Button.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { createStore } from '../../ui/createStore.ts';

/** The pasted text that could not be opened, kept so that the user can correct it. */
const useRefused = createStore<{ readonly text: string }>(() => ({ text: '' }));

async function openPasted(text: string): Promise<void> {
  useRefused.setState({ text });
  if ((await openText(text, 'the pasted text')) !== undefined) useRefused.setState({ text: '' });
}

/** Accepts a design, a DOT graph or configuration as pasted text. */
export function PasteDialog({ onClose }: { readonly onClose: () => void }) {
  const id = useId();
  const [text, setText] = useState(() => useRefused.getState().text);
  return (
    <Dialog title="Paste text" wide onClose={onClose}>
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          onClose();
          void openPasted(text);
        }}
      >
        <label htmlFor={id} className="text-sm text-muted">
          Paste a design, a DOT graph, a list of hosts, or configuration and command output with their shell prompts.
          Anything unrecognized is listed before your design is replaced.
        </label>
        <textarea
          id={id}
          data-autofocus
          spellCheck={false}
          className={`${INPUT_CLASSES} min-h-72 font-mono text-xs`}
          placeholder="resource r0 { … }"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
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
