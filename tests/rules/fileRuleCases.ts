import { describe, expect, test } from 'vitest';
import { memoize } from '../../src/core/lazy.ts';
import type { Rule } from '../../src/core/rules/rule.ts';
import { engine } from '../../src/engine/engine.ts';
import { editedFiles, type FileEdits } from '../import/editedFiles.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { law as knownState } from '../laws/knownState.law.ts';

interface FileRuleTable {
  /** The edits that make the mistake, and text that the line of the finding contains. */
  readonly bad: Readonly<Record<string, readonly [FileEdits, string]>>;
  readonly good: Readonly<Record<string, FileEdits>>;
}

const NO_EDITS = {};
/** The engine keeps the findings of a design, so each one is imported and checked once. */
const designOf = memoize((edits: FileEdits) => importedCluster(edits));

/** Tests a rule for imported files on edits of a correct cluster. */
export function fileRuleCases(rule: Rule, { bad, good }: FileRuleTable): void {
  const findingsOf = (edits: FileEdits) =>
    engine.analyze(designOf(edits)).findings.filter(({ ruleId }) => ruleId === rule.id);
  describe(rule.id, () => {
    test.each(Object.entries(bad))('reports %s', (_, [edits, text]) => {
      const lines = findingsOf(edits).map(
        ({ origin }) => editedFiles(edits)[origin!.file]!.split('\n')[origin!.line - 1],
      );
      expect(lines).toEqual([expect.stringContaining(text)]);
      expect(knownState(designOf(edits))).toEqual([]);
      for (const { edit } of findingsOf(edits)[0]!.alternatives ?? []) {
        const { findings } = engine.analyze(edit(designOf(edits), () => 'unused'));
        expect(findings.filter(({ ruleId }) => ruleId === rule.id)).toEqual([]);
      }
    });
    test.each(Object.entries({ 'the correct cluster': NO_EDITS, ...good }))('accepts %s', (_, edits) => {
      expect(findingsOf(edits)).toEqual([]);
    });
  });
}
