/** One file of the bundle. The path is relative to the bundle folder and uses "/". Text has LF line endings. */
export interface BundleEntry {
  readonly path: string;
  readonly content: string | Uint8Array;
  readonly executable: boolean;
}
