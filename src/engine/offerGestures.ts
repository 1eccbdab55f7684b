import type { Verdict } from '#core/edits/verdict.ts';
import { once } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { Finding, Gesture } from '#core/rules/rule.ts';
import { suggest } from '#core/rules/suggest.ts';
import type { EditorEngine } from './createEngine.ts';

/** Adds the gestures that a rule has named to the suggestions of its finding, if the editor allows them. */
export function offerGestures(editor: EditorEngine, design: Design, finding: Finding): Finding {
  if (!finding.gestures) return finding;
  const verdictOf = (gesture: Gesture): Verdict =>
    'link' in gesture
      ? editor.connectVerdict(design, gesture.link, gesture.to)
      : editor.dropVerdict(design, gesture.drop, gesture.to);
  // Few findings are on the screen, so the editor is asked only for those.
  const suggestions = once(() => {
    const offers = (finding.gestures ?? []).flatMap((gesture) => suggest(verdictOf(gesture)));
    return [...new Map(offers.map((offer) => [offer.label, offer])).values(), ...(finding.suggestions ?? [])];
  });
  return Object.defineProperty({ ...finding }, 'suggestions', { get: suggestions, enumerable: true });
}
