import { RUNNING_CLUSTER } from '#tests/import/formatSamples.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

const shownOn = (host: string, file: string, more = '') => ({
  [file]: null,
  paste: `root@${host}:~# cat ${file}\n${RUNNING_CLUSTER[file]}${more}`,
});
const address = (ip: string) => `root@ash:~# ip -o address\n2: eth0    inet ${ip}/24 scope global eth0\n`;

fileRuleCases(rule, {
  bad: {
    'a DRBD resource of other hosts': [shownOn('ash', 'r0.res'), 'on oak'],
    'a node list of other hosts': [shownOn('ash', 'corosync.conf', address('10.9.0.3')), 'node {'],
  },
  good: {
    'a host with a domain': shownOn('elm.example.org', 'r0.res'),
    'a node list that may have an alias of the host': shownOn('ash', 'corosync.conf'),
  },
});
