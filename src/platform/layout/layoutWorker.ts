import type { Result } from '#core/result.ts';
import type { Ranking } from '#diagram/layout/layout.ts';
import { serveRequests } from '../workers/serveRequests.ts';
import { drawDot, rankGraph } from './graphviz.ts';
import type { LayoutRequest, LayoutResponse } from './layoutMessages.ts';
import { readDot } from './readDot.ts';
import { layOutGraph } from '#diagram/layout/layOutGraph.ts';

// Warm up Graphviz. Its functions are compiled on first use, so the first layout is many times slower than later ones.
const warm = drawDot('digraph{subgraph cluster_a{label=a;0;1}subgraph cluster_b{label=b;2}0->1;0->2[label=c]}');

serveRequests<LayoutRequest, LayoutResponse, 'started'>((question, reply) => {
  void warm.then(async () => {
    reply.progress('started');
    reply.answer(await answer(question));
  });
});

async function answer(question: LayoutRequest): Promise<LayoutResponse> {
  if (question.ask === 'read') return { ask: 'read', graph: await readDot(question.dot) };
  if (question.ask === 'draw') return { ask: 'draw', picture: await drawDot(question.dot) };
  if (question.ask === 'place')
    return { ask: 'place', layouts: question.graphs.map((graph) => layOutGraph(graph, question.rankings)) };
  const rankings: Result<Ranking, string>[] = [];
  for (const dot of question.dots) rankings.push(await rankGraph(dot));
  return { ask: 'layout', rankings };
}
