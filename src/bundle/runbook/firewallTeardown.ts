import { linesOf } from '../files/configFragment.ts';
import type { RunbookSection } from './deployment.ts';
import { STATE_FOLDER } from './library/index.ts';
import { PHASES } from './phases.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

/** How to remove the firewall rules that the deployment added. Empty if it opens no ports. */
export function firewallTeardown(context: RunbookContext): readonly RunbookSection[] {
  const { ports, hostIds } = context.deployment;
  if (ports.length === 0) return [];
  const hosts = hostNamesOf(hostIds, context).map((host) => `\`${host}\``);
  const text = `## Firewall rules

\`${PHASES.network.file}\` recorded each rule that it added to firewalld or ufw. Rules that already existed were not recorded.
The rules are harmless while nothing listens on the ports. After you have stopped everything above, remove them on ${hosts.join(', ')}:

\`\`\`sh
while read -r tool zone rule; do
  if [ "$tool" = firewalld ]; then
    firewall-cmd --permanent --zone="$zone" --remove-rich-rule="$rule"
    firewall-cmd --zone="$zone" --remove-rich-rule="$rule"
  elif [ "$tool" = ufw ]; then
    echo "$zone $rule" | xargs ufw delete allow
  fi
done <${STATE_FOLDER}/${context.slug}/ports
\`\`\`

A host that runs neither has an nftables table instead:

\`\`\`sh
systemctl disable --now quorate-ports.service
nft delete table inet quorate
rm /etc/quorate/ports.nft /etc/systemd/system/quorate-ports.service
\`\`\``;
  return [{ page: 'teardown', topic: 'firewall', lines: linesOf(text, ...hostIds) }];
}
