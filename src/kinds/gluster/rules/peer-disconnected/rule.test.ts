import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a disconnected peer': [
      { status: 'Number of Peers: 1\n\nHostname: elm\nState: Peer in Cluster (Disconnected)\n' },
      'elm',
    ],
    'a rejected peer': [{ status: 'Number of Peers: 1\n\nHostname: elm\nState: Peer Rejected (Connected)\n' }, 'elm'],
  },
  good: { 'a connected peer': { status: 'Number of Peers: 1\n\nHostname: elm\nState: Peer in Cluster (Connected)\n' } },
});
