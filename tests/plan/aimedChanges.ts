// Changes that the planners cover only in part, each as the current design and its target.
import { putElements } from '../../src/core/edits/edit.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { deployedFiles, importDeployed } from '../integration/plan/deployedFiles.ts';
import { designOf } from '../support/designOf.ts';
import { withNewStorage } from './newStorage.ts';
import { adding, patched, without } from './planning.ts';
import { pair, withCarolFor, withThirdNode } from './repairs.ts';

const edited = (id, edit) => () => {
  const design = typeof id === 'string' ? designOf(id) : id();
  return [design, typeof edit === 'function' ? edit(design) : patched(design, edit)];
};

const patchAll = (design, type, fieldsOf) =>
  putElements(
    design,
    elementsOf(design, type).map((one) => ({ ...one, ...fieldsOf(one) })),
  );

const onNewStorage = (id, field) => (design) => withNewStorage(design, id, field);

const dataDisks = (fields) => (design) => patchAll(design, 'disk', ({ purpose }) => (purpose === 'os' ? {} : fields));

function withThirdReplica(design) {
  const { elements } = design;
  const serverId = 'carol-server-bob';
  const [row] = elements['drbd-kolab-bob'].disks;
  return adding(
    withThirdNode(design),
    { ...elements['disk-bob-kolab'], id: 'disk', serverId },
    {
      ...elements['drbd-kolab-bob'],
      id: 'replica',
      name: 'carol',
      serverId,
      nodeId: 2,
      disks: [{ ...row, backingId: 'disk' }],
    },
  );
}

function withOtherWitness(design) {
  const parts = Object.values(design.elements).filter(({ id }) => /^(?:server|address)-witness/.test(id));
  const copies = JSON.parse(
    JSON.stringify(parts)
      .replaceAll('witness', 'judge')
      .replace(/("ip":"[\d.]+\.)\d+/g, '$177'),
  );
  return patched(adding(design, ...copies), { 'quorum-device': { serverId: 'server-judge' } });
}

export const AIMED = {
  nfsVolume: edited('ha-nfs', onNewStorage('mount-alice-srv-nfs', 'sourceId')),
  otherLun: edited('san', onNewStorage('filesystem-lun-0', 'backingId')),
  otherVolume: edited('postgresql-drbd', onNewStorage('filesystem-drbd-pgdata-volume-0', 'backingId')),
  otherFilesystem: edited('postgresql-drbd', onNewStorage('mount-alice-srv-pgdata', 'sourceId')),
  otherFiler: edited('nas', onNewStorage('export-kolab', 'filerId')),
  iscsiVolume: edited('drbd-iscsi', onNewStorage('service-iscsi', 'rawVolumes')),
  sanNode: edited('san-guests', (design) => {
    const { id } = elementsOf(design, 'server').at(-1);
    const moved = patchAll(design, 'service', ({ serverId, standbyIds: [next, ...rest] }) =>
      serverId === id ? { serverId: next, standbyIds: rest } : {},
    );
    const fences = elementsOf(design, 'fence-device').filter(({ targetIds }) => targetIds.join() === id);
    return without(moved, id, ...fences.map((one) => one.id));
  }),
  resourceName: edited('postgresql-drbd', { 'drbd-pgdata': { resourceName: 'db' } }),
  fsid: edited('ha-nfs', { 'export-files': { fsid: 7 } }),
  bothDisks: edited('postgresql-drbd', dataDisks({ device: '/dev/vg1/big' })),
  renumber: edited('postgresql-drbd', {
    'network-replication': { cidr: '10.9.9.0/24' },
    'address-alice-replication': { ip: '10.9.9.1' },
    'address-bob-replication': { ip: '10.9.9.2' },
  }),
  thirdReplica: edited(() => patched(pair, { 'drbd-kolab': { generation: '9' } }), withThirdReplica),
  dlmNode: edited('drbd-dual-primary', withThirdNode),
  quorumDevice: edited('drbd-two-sites', withOtherWitness),
  growLun: edited('san', { 'lun-0': { size: 2 ** 42 } }),
  growAndReplace: edited(
    () => pair,
    (design) => dataDisks({ size: 2 ** 42 })(withCarolFor(design, 'alice')),
  ),
  nfsAddress: edited(
    () => importDeployed(deployedFiles(designOf('ha-nfs')), designOf('ha-nfs'), true),
    (design) => patchAll(design, 'floating-address', () => ({ ip: '10.20.1.99' })),
  ),
  preferredNode: edited('postgresql-drbd', (design) =>
    patchAll(
      ['mount', 'service'].reduce(
        (one, type) => patchAll(one, type, () => ({ serverId: 'server-bob', standbyIds: ['server-alice'] })),
        design,
      ),
      'drbd-replica',
      ({ serverId }) => ({ role: serverId === 'server-bob' ? 'primary' : 'secondary' }),
    ),
  ),
};
