import { FileDown } from 'lucide-react';
import { useState, type DragEvent, type ReactNode } from 'react';
import { handleOfDrop } from '#platform/fileHandles.ts';
import { openConfigFiles } from './openConfigFiles.ts';
import { openFileLazily } from './openFileLazily.ts';

/** Accepts files dropped anywhere on the page, and ignores other drags. */
export function DropZone({ children }: { readonly children: ReactNode }) {
  const [over, setOver] = useState(false);
  const carriesFiles = (event: DragEvent): boolean => event.dataTransfer.types.includes('Files');
  return (
    <div
      className="h-full"
      onDragOver={(event) => {
        if (!carriesFiles(event)) return;
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={(event) => {
        if (event.relatedTarget === null) setOver(false);
      }}
      onDrop={(event) => {
        setOver(false);
        const file = event.dataTransfer.files[0];
        if (!file || event.defaultPrevented) return;
        event.preventDefault();
        const { files, items } = event.dataTransfer;
        // Read the entries now: the browser provides them only during the drop event.
        const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
        if (entries.some(({ isDirectory }) => isDirectory)) void openConfigFiles(entries);
        else if (files.length > 1) void openConfigFiles([...files]);
        else void handleOfDrop(items[0]).then((handle) => openFileLazily(file, handle));
      }}
    >
      {children}
      {over && (
        <div role="status" className="pointer-events-none fixed inset-0 z-50 grid place-items-center bg-sunken/85">
          <p className="flex items-center gap-3 rounded-xl border-2 border-dashed border-accent bg-surface px-8 py-6 text-base font-semibold">
            <FileDown aria-hidden="true" size={22} className="text-accent" /> Drop a design, configuration files, a list
            of hosts or a DOT graph
          </p>
        </div>
      )}
    </div>
  );
}
