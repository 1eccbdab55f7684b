import type { Design } from '../core/model/design.ts';
import type { ResilienceReport } from '../core/resilience/report.ts';
import type { Finding } from '../core/rules/rule.ts';
import { engine } from '../engine/engine.ts';
import { hostSections } from '../engine/hosts/hostSections.ts';
import { printDocumentHtml, type Section } from '../formats/document.ts';
import { resilienceSections } from '../formats/resilience/reportSections.ts';
import { drawSvg } from './renderDesign.ts';

/** A design review as a standalone HTML page: diagram, hosts, findings, resilience and assumptions. */
export async function printReview(design: Design, report: ResilienceReport): Promise<string> {
  const analysis = engine.analyze(design);
  const { text } = await drawSvg(engine.draw(analysis), { style: 'workbench', theme: 'light' }, { hasLegend: true });
  const sections = [...hostSections(engine, design), findingSection(analysis.findings), ...resilienceSections(report)];
  return printDocumentHtml(report.title, sections, text);
}

function findingSection(findings: readonly Finding[]): Section {
  const rows = findings.map(({ severity, waived, title, message, remedy }) =>
    waived === undefined ? [severity, title, message, remedy] : ['waived', title, message, `Waived: ${waived}`],
  );
  return {
    title: 'Findings',
    blocks: [
      rows.length === 0
        ? { type: 'paragraph', text: 'None.' }
        : { type: 'table', rows: [['Severity', 'Finding', 'Details', 'Remedy'], ...rows] },
    ],
  };
}
