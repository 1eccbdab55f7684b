import { PackageCheck } from 'lucide-react';
import type { Design } from '#core/model/design.ts';
import { saveDesignFile } from '../../commands/saveDesignFile.ts';
import { DownloadButton, Row } from '../../components/ExportRow.tsx';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { openDialog } from '../../state/shellState.ts';
import { Button } from '../../ui/Button.tsx';

const LinkRows = lazyWithPreload(() => import('./LinkRows.tsx').then((module) => module.LinkRows), <></>);

/** The export rows for the design file, the link and the bundle. `at` is the row that the dialog was opened for. */
export function DesignRows({ design, at }: { readonly design: Design; readonly at: 'link' | undefined }) {
  return (
    <>
      <Row label="Design file" hint="Can be opened in the app and on the command line">
        <DownloadButton name="design file" onClick={saveDesignFile} />
      </Row>
      <LinkRows design={design} isWanted={at === 'link'} />
      <Row label="Bundle" hint="Configuration for all hosts, diagram and findings (ZIP)">
        <Button onClick={() => openDialog({ name: 'bundle' })}>
          <PackageCheck aria-hidden="true" size={14} /> Download bundle…
        </Button>
      </Row>
    </>
  );
}
