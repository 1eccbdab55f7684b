import { readRecord } from '#platform/readRecord.ts';
import { isLocked, lockForTab, type TabLock } from '#platform/tabLock.ts';
import { notify, setReadOnly, useEditor } from './store.ts';

/** A message between browser tabs about a design. */
interface Message {
  readonly what: 'saved' | 'hand-over';
  readonly id: string;
}

/** How long a tab has to release a design before its lock is taken by force. */
const HANDOVER_TIMEOUT_MS = 2_000;

interface Saver {
  /** Saves pending changes. */
  flush(): Promise<void>;
  /** Loads the changes that another tab has saved. */
  catchUp(): Promise<void>;
}

const channel = new BroadcastChannel('quorate-designs');
let lock: TabLock | undefined;
let saver: Saver | undefined;

/** Starts coordinating tabs: one tab at a time edits a design, and the others follow its changes. */
export function startTabCoordination(own: Saver): void {
  saver = own;
  channel.addEventListener('message', (event: MessageEvent<unknown>) => {
    const heard = readRecord(event.data, { what: 'string', id: 'string' });
    const { designId, readOnly } = useEditor.getState();
    if (heard?.id !== designId) return;
    if (heard.what === 'saved' && readOnly) void own.catchUp();
    if (heard.what === 'hand-over' && !readOnly) void handOver(designId);
  });
  lockDesign(useEditor.getState().designId);
}

/** Requests the edit lock of a design, and releases the lock of the previous design. */
export function lockDesign(id: string): void {
  lock?.release();
  let waited = false;
  lock = lockForTab(lockName(id), {
    onWaiting: () => {
      waited = true;
      setReadOnly('other tab');
      void saver?.catchUp();
    },
    onHeld: () => {
      void (waited ? resume(id) : saver?.flush());
    },
    onLost: () => void handOver(id),
  });
}

/** Takes over the edit lock from another tab. That tab is asked first, and overridden if it does not answer. */
export function takeOver(): void {
  const asked = lock;
  broadcast({ what: 'hand-over', id: useEditor.getState().designId });
  setTimeout(() => asked?.steal(), HANDOVER_TIMEOUT_MS);
}

export async function isEditedElsewhere(id: string): Promise<boolean> {
  const { designId, readOnly } = useEditor.getState();
  return (designId !== id || readOnly) && isLocked(lockName(id));
}

/** Notifies the other tabs that a design was saved. */
export function broadcastSaved(id: string): void {
  broadcast({ what: 'saved', id });
}

function lockName(id: string): string {
  return `quorate-design-${id}`;
}

function broadcast(news: Message): void {
  channel.postMessage(news);
}

/** Saves pending changes before another tab takes over. */
async function handOver(id: string): Promise<void> {
  await saver?.flush();
  if (useEditor.getState().designId !== id) return;
  setReadOnly('other tab');
  lockDesign(id);
  notify('This design is now being edited in another tab.');
}

async function resume(id: string): Promise<void> {
  await saver?.catchUp();
  // The user may have opened another design meanwhile, which has its own lock.
  if (useEditor.getState().designId !== id) return;
  setReadOnly(false);
  notify('You can now edit this design in this tab.');
  // The last edit of the other tab may only be parked.
  await saver?.flush();
}
