import type { Design } from '../../src/core/model/design.ts';
import { importConfig, type ConfigImport } from '../../src/engine/importConfig.ts';
import { sequentialIds } from '../../src/cli/sequentialIds.ts';

/** The files of a correct two-node cluster, as an administrator would have written them. */
export const RUNNING_CLUSTER: Readonly<Record<string, string>> = {
  'r0.res': `resource r0 {
  net {
    fencing resource-and-stonith;
    cram-hmac-alg sha256;
    shared-secret "tiger lily";
  }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";
    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
  }
  device /dev/drbd0;
  disk /dev/vg0/r0;
  meta-disk internal;
  on oak { node-id 0; address 10.1.0.1:7789; }
  on elm { node-id 1; address 10.1.0.2:7789; }
}
`,
  'corosync.conf': `totem {
  version: 2
  cluster_name: forest
  crypto_cipher: aes256
  crypto_hash: sha256
}
nodelist {
  node {
    name: oak
    nodeid: 1
    ring0_addr: 10.2.0.1
    ring1_addr: 10.1.0.1
  }
  node {
    name: elm
    nodeid: 2
    ring0_addr: 10.2.0.2
    ring1_addr: 10.1.0.2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
`,
  'crm.txt': `node 1: oak
node 2: elm
primitive data ocf:linbit:drbd params drbd_resource=r0 \\
  op monitor interval=29s role=Master op monitor interval=31s role=Slave
ms ms_data data meta notify=true master-max=1 clone-max=2
primitive fs Filesystem params device="/dev/drbd0" directory="/srv/db" fstype=xfs
primitive vip IPaddr2 params ip=192.0.2.10 cidr_netmask=24
primitive db systemd:mariadb
group g_db fs vip db
primitive fence_oak stonith:fence_ipmilan params ip=10.3.0.1 username=admin password=hunter2 pcmk_host_list=oak pcmk_delay_base=5
primitive fence_elm stonith:fence_ipmilan params ip=10.3.0.2 username=admin password="open sesame" pcmk_host_list=elm
colocation on_primary inf: g_db ms_data:Master
order after_promotion Mandatory: ms_data:promote g_db:start
location prefer_oak g_db 100: oak
property stonith-enabled=true
rsc_defaults resource-stickiness=200
`,
};

/** For each file: its new text, replacements in its text, or null to leave it out. */
export type FileEdits = Readonly<Record<string, string | null | readonly (readonly [string, string])[]>>;

export function editedFiles(edits: FileEdits = {}, base = RUNNING_CLUSTER): Record<string, string> {
  const files = { ...base };
  for (const [name, edit] of Object.entries(edits)) {
    if (edit === null) delete files[name];
    else if (typeof edit === 'string') files[name] = edit;
    else {
      for (const [from, to] of edit) {
        if (!files[name]?.includes(from)) throw new Error(`${name} does not contain ${from}`);
        files[name] = files[name].replace(from, to);
      }
    }
  }
  return files;
}

export function tryImport(files: Readonly<Record<string, string>>): ReturnType<typeof importConfig> {
  return importConfig(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { newId: sequentialIds() },
  );
}

export function importFiles(files: Readonly<Record<string, string>>): ConfigImport {
  const result = tryImport(files);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

export function importedCluster(edits: FileEdits = {}): Design {
  return importFiles(editedFiles(edits)).design;
}
