let loader = (): Promise<void> => Promise.resolve();

/** The shell registers how the editor is loaded, because commands cannot import the shell. */
export function setEditorLoader(load: () => Promise<void>): void {
  loader = load;
}

/** Resolves when the editor can be shown without a placeholder. */
export function loadEditor(): Promise<void> {
  return loader();
}
