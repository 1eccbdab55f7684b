/** Stands in for the browser's question where to save: what is chosen lies in the private files of the page. */
export const CHOOSE = async (answer: 'kolab.json' | 'copy.json' | 'cancel' | 'refuse'): Promise<void> => {
  const root = await navigator.storage.getDirectory();
  Object.defineProperty(window, 'showSaveFilePicker', {
    configurable: true,
    value: async () => {
      if (answer === 'cancel') throw new DOMException('put aside', 'AbortError');
      if (answer === 'refuse') throw new DOMException('not here', 'SecurityError');
      return root.getFileHandle(answer, { create: true });
    },
  });
};

/** The same for opening. */
export const PICK = async (): Promise<void> => {
  const root = await navigator.storage.getDirectory();
  Object.defineProperty(window, 'showOpenFilePicker', {
    configurable: true,
    value: async () => [await root.getFileHandle('kolab.json')],
  });
};

/** The design in such a file. */
export const READ = async (name: string): Promise<{ title: string }> => {
  const root = await navigator.storage.getDirectory();
  const file = await (await root.getFileHandle(name)).getFile();
  return JSON.parse(await file.text());
};

/** Writes such a file, as another program would. */
export const WRITE = async ([name, text]: readonly [string, string]): Promise<void> => {
  const root = await navigator.storage.getDirectory();
  const stream = await (await root.getFileHandle(name, { create: true })).createWritable();
  await stream.write(text);
  await stream.close();
};
