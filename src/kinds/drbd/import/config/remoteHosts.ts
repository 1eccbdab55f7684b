import type { Definition } from './definitions.ts';
import type { DrbdConnection, DrbdHost } from '#formats/drbd/parseDrbd.ts';
import { isDiskless } from './checkConnectionFencing.ts';
import { quoted, leaveOut, settingOf } from '#formats/config/source.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import { REMOTE_OPTIONS } from '#kinds/drbd/model/remoteCopies.ts';

const PULL_AHEAD = ' With pull-ahead, a burst of writes makes the remote copy inconsistent, so a bundle sets block.';

/** The hosts that a synchronous pair reaches only with protocol A. */
export function remoteHostsOf({ hosts, connections, options }: Definition): readonly DrbdHost[] {
  const remote = hosts.filter((host) => {
    const own = connections.filter((connection) => isConnectionOf(connection, host));
    return !isDiskless(host) && own.length > 0 && own.every(({ asynchronous }) => asynchronous);
  });
  return hosts.length - remote.length === 2 && settingOf(options, 'protocol')?.value !== 'A' ? remote : [];
}

function isConnectionOf({ paths }: DrbdConnection, { name }: DrbdHost): boolean {
  return name !== undefined && paths.flat().some(({ host }) => host === name);
}

/** Reports the options of asynchronous connections that a bundle would not write again. Returns the connections without a remote copy. */
export function checkRemoteOptions(draft: ConfigDraft, definition: Definition): readonly DrbdConnection[] {
  const remote = remoteHostsOf(definition);
  const policy = definition.isRunning ? undefined : settingOf(definition.options, 'fencing');
  return definition.connections.filter((connection) => {
    const { asynchronous = [], fencing = policy, at } = connection;
    const isRemote = remote.some((host) => isConnectionOf(connection, host));
    for (const option of asynchronous.filter(({ name, value }) => !isRemote || REMOTE_OPTIONS[name] !== value))
      leaveOut(
        draft.report,
        option,
        `${quoted(option.name)} in a connection was not imported.${isRemote && option.value === 'pull-ahead' ? PULL_AHEAD : ''}`,
      );
    if (isRemote && fencing && fencing.value !== 'dont-care')
      draft.report(
        at,
        `This connection has the fencing policy ${quoted(fencing.value)}, so its loss can suspend writes. The remote copy was imported without one.`,
      );
    return !isRemote;
  });
}
