import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { scratchHost } from '../support/scratchHost.ts';

test('a script flushes its files and its marker to disk before it reports success, so that both survive the fencing test', () => {
  const host = scratchHost(engine.fromTemplate('san')!, 'kolab2', 'sync() { echo "sync $* with $(ls state/san)"; }');
  host.put('MANIFEST.sha256', '');
  expect(host.run('STATE=state DESIGN=san PHASE=40-cluster.sh; end_phase').output).toBe(
    'sync --file-system /etc state with 40-cluster.sh\n40-cluster.sh: done on kolab2.\n',
  );
});
