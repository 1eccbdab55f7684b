import type { Bundle, BundleProgress, BundleRefusal } from '#bundle/printBundle.ts';
import { zipBundle } from '#bundle/zipBundle.ts';
import type { Design } from '#core/model/design.ts';
import { slugOf } from '#core/model/slug.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { listPorts } from '#engine/listPorts.ts';
import { serveRequests } from '#platform/workers/serveRequests.ts';
import type { BundleRequest, BundleResponse, BundleZip } from './bundleMessages.ts';
import { packBundle } from './packBundle.ts';

/** The last design, kept so that the ZIP archive can reuse its analysis. */
let known: { readonly key: number; readonly design: Design } | undefined;

serveRequests<BundleRequest, BundleResponse, BundleProgress>((question, reply) => {
  const { key, zip } = question;
  if (question.onlyPorts) return reply.answer({ ask: 'ports', ports: listPorts(engine.analyze(question.design).view) });
  if (known?.key !== key) known = { key, design: question.design };
  const bundle = print(known.design, question, reply.progress);
  if (zip) {
    const zipped = bundle.ok ? succeed(zipOf(known.design, bundle.value)) : bundle;
    reply.answer({ ask: 'zip', zip: zipped }, zipped.ok ? [zipped.value.bytes.buffer] : []);
  } else {
    const packed = bundle.ok ? succeed(packBundle(bundle.value.texts)) : bundle;
    const arrays = packed.ok ? packed.value.files.map(({ owners }) => owners.buffer) : [];
    reply.answer({ ask: 'read', bundle: packed }, arrays);
  }
});

/** Generates the bundle's files, or refuses. The design may have errors if it is the baseline of a comparison. */
function print(
  design: Design,
  { zip }: BundleRequest,
  onProgress: (progress: BundleProgress) => void,
): Result<Bundle, BundleRefusal> {
  onProgress({ doing: 'Checking the design', done: 0 });
  const analysis = engine.analyze(design);
  const blocking = analysis.findings.filter(isBlocking);
  const [first] = blocking;
  if (!first) return generator.bundle(analysis, { images: zip ?? 'later', onProgress });
  const message = blocking.length === 1 ? '1 error blocks the bundle.' : `${blocking.length} errors block the bundle.`;
  return fail({ message, elementId: first.elementId });
}

function zipOf(design: Design, { entries }: Bundle): BundleZip {
  return { bytes: zipBundle(slugOf(design.title), entries), count: entries.length };
}
