import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { engine } from '../../src/engine/engine.ts';
import { Cluster, FenceDevice, Member } from '../../src/kinds/cluster/index.ts';
import { dataMountOf, Filesystem, FloatingAddress, Mount, Service } from '../../src/kinds/common/index.ts';
import { Replica, Resource } from '../../src/kinds/drbd/index.ts';
import { Brick, GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { Export } from '../../src/kinds/nas/index.ts';
import { allOf } from './designFacts.ts';

/** A harmful value that a user can type into a design. */
export interface TypedValue {
  /** What a finding about it contains. */
  readonly word: string;
  readonly elementId: string;
  readonly apply: () => Design;
}

const option = (text: string, section?: string) => {
  const [name, value = ''] = text.split('=');
  return [{ ...(section && { section }), name, value }];
};

/** The harmful values that fit the design. They come from the manuals of the software, not from the rules' tables. */
export function typedValues(design: Design): readonly TypedValue[] {
  const { index } = engine.analyze(design);
  const type = (element: ElementBase | undefined, texts: readonly string[], fieldsOf: (text: string) => object) =>
    (element ? texts : []).map((text) => ({
      word: text.split('=')[0]!,
      elementId: element!.id,
      apply: () => patchElement(design, element!.id, { ...fieldsOf(text) }),
    }));
  const cluster = allOf(design, Cluster).find(({ manager, fencing }) => manager !== 'drbd-reactor' && fencing === 'on');
  const isNode = (id: string): boolean => {
    const members = index.by(Member, 'serverId', id);
    return members.length === 1 && members[0]!.clusterId === cluster?.id;
  };
  const floats = ({ serverId, standbyIds }: Mount | Service): boolean =>
    standbyIds.some((id) => id !== serverId) && [serverId, ...standbyIds].every(isNode);
  const mounts = allOf(design, Mount);
  const mountOf = (fsType: string) => mounts.find((one) => index.find(Filesystem, one.sourceId)?.fsType === fsType);
  const service = allOf(design, Service).find(floats);
  const address = allOf(design, FloatingAddress).find(({ followsId }) => service && followsId === service.id);
  const database = allOf(design, Service).find(({ role }) => ['postgresql', 'database', 'imap'].includes(role));
  const ipmi = allOf(design, FenceDevice).find((one) => one.clusterId === cluster?.id && one.agent === 'fence_ipmilan');
  const resource = allOf(design, Resource).find(
    ({ id, fencing }) =>
      fencing !== 'dont-care' && index.by(Replica, 'resourceId', id).some((one) => isNode(one.serverId)),
  );
  const gfs2 = mountOf('gfs2');
  const isShared = mounts.some((one) => one.sourceId === gfs2?.sourceId && one.serverId !== gfs2?.serverId);
  const volume = allOf(design, GlusterVolume).find(({ id }) =>
    mounts.some((one) => one.sourceId === id && !one.options.includes('ro')),
  );
  const brick = allOf(design, Brick).find(({ path, mountPoint }) => !mountPoint && /^(?:\/\w+){3}/.test(path));
  const client = mounts.find(({ sourceId, standbyIds }) => sourceId === brick?.volumeId && standbyIds.length === 0);
  const above = `/${brick?.path.split('/')[1]}`;
  const everyone = ['0.0.0.0/0', '::/0'];
  const meta = ['is-managed=false', 'target-role=Stopped', 'maintenance=true', 'requires=nothing'];
  return [
    ...[mounts.find(floats), service, address].flatMap((one) =>
      type(one, meta, (text) => ({ metaOptions: option(text) })),
    ),
    ...type(
      cluster,
      [
        'maintenance-mode=true',
        'stop-all-resources=true',
        'stonith-enabled=false',
        'fencing-enabled=false',
        'startup-fencing=false',
        'enable-startup-probes=false',
        'symmetric-cluster=false',
        'shutdown-lock=true',
      ],
      (text) => ({ extraProperties: option(text) }),
    ),
    ...type(cluster, ['allow_downscale=1'], (text) => ({ extraCorosyncOptions: option(text, 'quorum') })),
    ...type(cluster, ['encrypted'], () => ({
      extraCorosyncOptions: [...option('crypto_cipher=none', 'totem'), ...option('crypto_hash=none', 'totem')],
    })),
    ...type(ipmi, ['pcmk_reboot_action=status', 'pcmk_off_action=on', 'method=cycle'], (text) => ({
      parameters: option(text),
    })),
    ...type(
      resource,
      ['fence-peer=/bin/true', `fence-peer=/usr/lib/drbd/crm-fence-peer${resource?.generation === '9' ? '' : '.9'}.sh`],
      (text) => ({ extraOptions: option(text, 'handlers') }),
    ),
    ...type(resource, ['handler'], () => ({
      extraOptions: option(
        `${resource?.generation === '9' ? 'unfence-peer' : 'after-resync-target'}=/bin/true`,
        'handlers',
      ),
    })),
    ...type(database && dataMountOf(database, database.serverId, index), ['read-only'], () => ({ options: ['ro'] })),
    ...type(mountOf('xfs'), ['nobarrier', 'delaylog', 'norecovery'], (text) => ({ options: [text] })),
    ...type(mountOf('ext4'), ['nobarrier', 'barrier=0', 'noload'], (text) => ({ options: [text] })),
    ...type(isShared ? gfs2 : undefined, ['lock_nolock'], (text) => ({ options: [`lockproto=${text}`] })),
    ...type(allOf(design, Export)[0], everyone, (text) => ({ externalClients: [text] })),
    ...type(volume, everyone, (text) => ({ externalClients: [text], allow: undefined, encryption: undefined })),
    ...type(volume, everyone, (text) => ({ allow: [text], encryption: undefined })),
    ...type(volume, ['features.read-only=on', 'features.worm=on'], (text) => ({ extraOptions: option(text) })),
    ...type(brick && client, ['hides'], () => ({ serverId: brick?.serverId, path: above })),
  ];
}
