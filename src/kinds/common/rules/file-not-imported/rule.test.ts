import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

const PRINTED = 'root@oak:~# cat /etc/hosts\n10.2.0.1 oak\n10.2.0.2 elm\n';
const followedBy = (text: string) => ({ 'terminal.txt': `${PRINTED}${text}\n` });

fileRuleCases(rule, {
  bad: {
    'a malformed file': [{ 'r1.res': 'resource r1 {\n  disk /dev/sdc\n}\n' }, 'disk'],
    'an edit with sed': [followedBy('root@oak:~# sed -i s/0.2/0.9/ /etc/hosts'), 'sed'],
    'an added line': [followedBy('root@oak:~# echo 10.2.0.3 ash | sudo tee -a /etc/hosts'), 'tee'],
    'an editor': [followedBy('root@oak:~# vi /etc/hosts'), 'vi'],
  },
  good: {
    'a backup': followedBy('root@oak:~# cp /etc/hosts /etc/hosts.bak'),
    'a copy to another host': followedBy('root@oak:~# scp /etc/hosts elm:/etc/hosts'),
    'an edit on another host': followedBy('root@elm:~# vi /etc/hosts'),
    'a search': followedBy('root@oak:~# sed -n /elm/p /etc/hosts'),
    'a file that is printed again': followedBy(`root@oak:~# vi /etc/hosts\n${PRINTED}`),
  },
});
