import { useEffect, useRef, useState } from 'react';
import { shownTitle, type Design } from '#core/model/design.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { engine } from '#engine/editorEngine.ts';
import type { Order } from '#engine/resilience/analyzeResilience.ts';
import { printHtml } from '#formats/printers/printHtml.ts';
import { comparisonSections } from '#formats/resilience/comparisonSections.ts';
import { readDesignInput } from '#import/readInput.ts';
import { decodeBlob } from '#platform/decodeFile.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { productionExamples } from '#templates/production/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DocumentSections } from '../../components/DocumentSections.tsx';
import { withAppDefaults } from '../../state/appDefaults.ts';
import { refreshDesignList, useDesignList } from '../../state/designList.ts';
import { notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { HiddenFileInput } from '../../ui/HiddenFileInput.tsx';
import { testIds } from '../../ui/testIds.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { ReportProgress } from './ReportProgress.tsx';
import { useReport } from './useReport.ts';

/** Compares the open design with a template, a saved design or a file. */
export function CompareDialog({
  report,
  order,
  onClose,
}: {
  readonly report: ResilienceReport;
  readonly order: Order;
  readonly onClose: () => void;
}) {
  const [chosen, setChosen] = useState<{ readonly key: string; readonly design: Design }>();
  const live = useReport(chosen?.design, order);
  const sections =
    live.phase === 'ready' && live.report
      ? comparisonSections([
          { name: `${report.title} (open)`, report },
          { name: live.report.title, report: live.report },
        ])
      : undefined;
  const download = (): void =>
    downloadFile(
      `${downloadStem(report.title)}-comparison.html`,
      printHtml({ title: 'Comparison of designs', paper: 'a4', sections: sections ?? [] }),
      'text/html',
    );
  return (
    <Dialog title="Compare designs" wide isSteady onClose={onClose}>
      <div className="flex flex-wrap items-center gap-2">
        <DesignChoice value={chosen?.key ?? ''} onChoose={(key, design) => setChosen({ key, design })} />
        <Button disabled={!sections} onClick={download}>
          Download as HTML
        </Button>
        {chosen && <ReportProgress live={live} />}
      </div>
      {sections && <DocumentSections sections={sections} />}
    </Dialog>
  );
}

function DesignChoice({
  value,
  onChoose,
}: {
  readonly value: string;
  readonly onChoose: (key: string, design: Design) => void;
}) {
  const openId = useEditor((state) => state.designId);
  const listed = useDesignList((state) => state.listed);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => void refreshDesignList(), []);
  const templates = [...engine.templates, ...productionExamples].map((template) => ({
    key: `template ${template.id}`,
    title: template.title,
    make: () => withAppDefaults(engine.startFrom(template)),
  }));
  const saved = listed.flatMap(({ id, design }) =>
    design && id !== openId ? [{ key: `saved ${id}`, title: shownTitle(design), make: () => design }] : [],
  );
  const choose = (key: string): void => {
    const choice = [...saved, ...templates].find((one) => one.key === key);
    if (choice) onChoose(key, choice.make());
  };
  const open = async (file: File): Promise<void> => {
    const decoded = await decodeBlob(file);
    if (!decoded.ok) return notify(`${file.name}: ${decoded.error}`, 'bad');
    const read = readDesignInput(decoded.value.text, engine.load, 'Open it in Quorate first.');
    if (read.ok) return onChoose('', read.value.design);
    notify([file.name, read.error[0]?.place, read.error[0]?.message].filter(Boolean).join(': '), 'bad');
  };
  return (
    <>
      <select
        data-autofocus
        aria-label="Compare with"
        className={`${INPUT_CLASSES} w-auto!`}
        value={value}
        onChange={(event) => choose(event.target.value)}
      >
        <option value="" disabled>
          Choose a design
        </option>
        {Object.entries({ 'In this browser': saved, Templates: templates }).map(
          ([label, choices]) =>
            choices.length > 0 && (
              <optgroup key={label} label={label}>
                {choices.map(({ key, title }) => (
                  <option key={key} value={key}>
                    {title}
                  </option>
                ))}
              </optgroup>
            ),
        )}
      </select>
      <Button onClick={() => input.current?.click()}>Choose a file…</Button>
      <HiddenFileInput
        box={input}
        label="Design file to compare with"
        mark={testIds.comparisonInput}
        onFile={(file) => void open(file)}
      />
    </>
  );
}
