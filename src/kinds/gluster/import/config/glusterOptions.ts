import type { GlusterVolumeInfo } from '#formats/gluster/parseGluster.ts';
import { isSecretName } from '#secrets/secretNames.ts';
import { leaveOut, quoted } from '#formats/config/source.ts';
import type { GlusterVolume, Pool } from '../../index.ts';
import type { ConfigDraft, FieldName } from '#import/config/configDraft.ts';

/** The type of a volume and the size of its sets. */
export function layoutOf({
  replica,
  arbiter,
  disperse,
  redundancy,
  thinArbiter,
}: GlusterVolumeInfo): Pick<GlusterVolume, 'form' | 'setSize' | 'redundancy'> {
  if (disperse > 0) return { form: 'disperse', setSize: disperse, redundancy };
  const form = thinArbiter
    ? 'thin-arbiter'
    : arbiter > 0 && replica === 3
      ? 'arbiter'
      : replica > 1
        ? 'replicate'
        : 'distribute';
  return { form, setSize: replica, redundancy: 0 };
}

const isOn = (value: string): boolean => /^(?:on|yes|true|enable|1)$/i.test(value);
const onOrOff = (value: string): string => (isOn(value) ? 'on' : 'off');
const list = (value: string): readonly string[] => value.split(',');

/** The volume options that map to a design field, keyed by name without the prefix. */
const FIELDS = new Map<string, readonly [FieldName<GlusterVolume>, (value: string) => unknown]>([
  ['quorum-type', ['quorumType', String]],
  ['quorum-count', ['quorumCount', Number]],
  ['server-quorum-type', ['serverQuorum', (value) => (value === 'server' ? 'on' : 'off')]],
  ['ping-timeout', ['pingTimeout', Number]],
  ['shard', ['sharding', onOrOff]],
  ['self-heal-daemon', ['selfHeal', onOrOff]],
  ['disperse-self-heal-daemon', ['selfHeal', onOrOff]],
  ['favorite-child-policy', ['favoriteChild', String]],
  ['allow', ['allow', list]],
  ['reject', ['reject', list]],
  ['ssl', ['encryption', (value) => (isOn(value) ? 'tls' : 'off')]],
]);

/** What glusterd sets when it creates a volume or replaces a brick, and the paths that a bundle sets for TLS. */
const SET_BY_GLUSTERD =
  /^(?:old\.auth\.allow .*|transport\.address-family inet|nfs\.disable on|storage\.fips-mode-rchecksum on|cluster\.granular-entry-heal on|performance\.client-io-threads off|ssl\.[a-z-]+ \/etc\/ssl\/glusterfs\.(?:ca|pem|key))$/;

/** Sets the fields of a volume and its pool from the options. Options without a field are kept as extra options. */
export function applyVolumeOptions(
  draft: ConfigDraft,
  volume: GlusterVolume,
  pool: Pool,
  info: GlusterVolumeInfo,
): void {
  const { at, options, transport } = info;
  // Without auth.allow, every client may mount.
  draft.set(volume, 'allow', ['*'], at);
  if (transport && transport.value !== 'tcp') draft.take(volume, 'transport', transport);
  if (info.isStarted === false) draft.set(volume, 'started', 'no', at);
  if (info.isStriped)
    draft.report(at, `GlusterFS no longer has striped volumes. ${volume.name} was imported without striping.`);
  const extras = options.filter((option) => {
    const name = option.name.replace(/^(?:cluster|network|features|auth|client(?=\.ssl)|server(?=\.ssl))\./, '');
    const [field, read] = FIELDS.get(name) ?? [];
    if (field) draft.take(volume, field, option, read);
    else if (name === 'server-quorum-ratio')
      draft.take(pool, 'serverQuorumRatio', option, (value) => Number(value.replace('%', '')));
    else if (name === 'group')
      leaveOut(draft.report, option, `The option group ${quoted(option.value)} was not imported.`);
    else return !isSecretName(name) && !SET_BY_GLUSTERD.test(`${option.name} ${option.value}`);
    return false;
  });
  draft.setOptions(volume, 'extraOptions', extras);
}
