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

/** One text in each format. Together with those of `RUNNING_CLUSTER`, they describe the same hosts. */
export const FORMAT_SAMPLES = {
  drbd: RUNNING_CLUSTER['r0.res']!,
  corosync: RUNNING_CLUSTER['corosync.conf']!,
  crmsh: RUNNING_CLUSTER['crm.txt']!,
  cib: `<?xml version="1.0"?>
<cib validate-with="pacemaker-1.2">
  <configuration>
    <crm_config><cluster_property_set id="options"><nvpair id="p1" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="oak"/><node id="2" uname="elm"/></nodes>
    <resources>
      <master id="ms_data">
        <meta_attributes id="m"><nvpair id="m1" name="notify" value="true"/></meta_attributes>
        <primitive id="data" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="d"><nvpair id="d1" name="drbd_resource" value="r0"/></instance_attributes>
          <operations><op id="o1" name="monitor" interval="29s" role="Master"/><op id="o2" name="monitor" interval="31s" role="Slave"/></operations>
        </primitive>
      </master>
      <group id="g_db">
        <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="f">
            <nvpair id="f1" name="device" value="/dev/drbd0"/>
            <nvpair id="f2" name="directory" value="/srv/db"/>
            <nvpair id="f3" name="fstype" value="xfs"/>
          </instance_attributes>
        </primitive>
        <primitive id="db" class="systemd" type="mariadb"/>
      </group>
      <primitive id="fence" class="stonith" type="fence_redfish">
        <instance_attributes id="s">
          <nvpair id="s1" name="pcmk_host_list" value="oak elm"/>
          <nvpair id="s2" value="hunter2"
            name="password"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="c" rsc="g_db" with-rsc="ms_data" with-rsc-role="Master" score="INFINITY"/>
      <rsc_order id="o">
        <resource_set id="o-1" action="promote"><resource_ref id="ms_data"/></resource_set>
        <resource_set id="o-2" action="start"><resource_ref id="g_db"/></resource_set>
      </rsc_order>
      <rsc_location id="l" rsc="g_db"><rule id="r" score="100"><expression id="e" attribute="#uname" operation="eq" value="oak"/></rule></rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>
`,
  pcs: `Cluster Name: forest
Pacemaker Nodes:
 oak elm

Resources:
  Clone: ms_data
    Meta Attributes: ms_data-meta_attributes
      notify=true
      promotable=true
    Resource: data (class=ocf provider=linbit type=drbd)
      Attributes: data-instance_attributes
        drbd_resource=r0
      Operations:
        monitor: data-monitor-interval-29s
          interval=29s role=Promoted
        monitor: data-monitor-interval-31s
          interval=31s role=Unpromoted
  Group: g_db
    Resource: fs (class=ocf provider=heartbeat type=Filesystem)
      Attributes: fs-instance_attributes
        device=/dev/drbd0
        directory=/srv/db
        fstype=xfs
    Resource: db (class=systemd type=mariadb)

Stonith Devices:
  Resource: fence (class=stonith type=fence_redfish)
    Attributes: fence-instance_attributes
      password=hunter2
      pcmk_host_list="oak elm"

Location Constraints:
  resource 'g_db' prefers node 'oak' with score 100 (id: l)
Colocation Constraints:
  Started resource 'g_db' with Promoted resource 'ms_data' (id: c)
    score=INFINITY
Order Constraints:
  promote resource 'ms_data' then start resource 'g_db' (id: o)

Cluster Properties: cib-bootstrap-options
  stonith-enabled=true
`,
  reactor: `[[promoter]]
[promoter.resources.r0]
start = [
  "ocf:heartbeat:Filesystem fs device=/dev/drbd0 directory=/srv/db fstype=xfs",
  "mariadb.service",
]
on-drbd-demote-failure = "reboot"
preferred-nodes = ["elm", "oak"]
`,
  'gluster-text': `Volume Name: images
Type: Replicate
Status: Started
Number of Bricks: 1 x (2 + 1) = 3
Transport-type: tcp
Bricks:
Brick1: oak:/bricks/images/data
Brick2: elm:/bricks/images/data
Brick3: fd00::3:/bricks/images/data (arbiter)
Options Reconfigured:
network.ping-timeout: 20
performance.cache-size: 1GB
`,
  'gluster-xml': `<cliOutput><volInfo><volumes><volume>
  <name>images</name><statusStr>Started</statusStr><replicaCount>3</replicaCount><arbiterCount>1</arbiterCount><transport>0</transport>
  <bricks>
    <brick uuid="1">oak:/bricks/images/data<name>oak:/bricks/images/data</name></brick>
    <brick uuid="2">elm:/bricks/images/data<name>elm:/bricks/images/data</name></brick>
    <brick uuid="3">fd00::3:/bricks/images/data<name>fd00::3:/bricks/images/data</name></brick>
  </bricks>
  <options>
    <option><name>network.ping-timeout</name><value>20</value></option>
    <option><name>performance.cache-size</name><value>1GB</value></option>
  </options>
</volume></volumes></volInfo></cliOutput>
`,
  'gluster-commands': `gluster volume create images replica 2 arbiter 1 oak:/bricks/images/data elm:/bricks/images/data \\
  fd00::3:/bricks/images/data
gluster volume set images network.ping-timeout 20
gluster volume set images performance.cache-size 1GB
`,
  fstab: `UUID=1111 / ext4 defaults 0 1
/dev/sdc1 /bricks/images xfs noatime 0 0
/dev/vg_san/logs /srv/logs xfs _netdev 0 0
nas:/export/home /home nfs4 soft,nfsvers=4.1 0 0
`,
  exports: `/export/home oak(rw,async,fsid=3) 10.2.0.0/24(ro)
`,
  'multipath-conf': `defaults {
  polling_interval 10
}
multipaths {
  multipath {
    wwid "3600140500000000000000000000000a1"
    alias logs
    no_path_retry queue
  }
}
`,
  'multipath-list': `logs (3600140500000000000000000000000a1) dm-2 LIO-ORG,logs
size=100G features='0' hwhandler='1 alua' wp=rw
|-+- policy='service-time 0' prio=50 status=active
| \`- 3:0:0:4 sdd 8:48 active ready running
\`-+- policy='service-time 0' prio=10 status=enabled
  \`- 4:0:0:4 sde 8:64 active ready running
`,
  lsblk: `{
  "blockdevices": [
    {"name": "sda", "type": "disk", "size": "20G", "children": [{"name": "sda1", "type": "part", "size": "20G", "uuid": "1111", "mountpoint": "/"}]},
    {"name": "sdb", "type": "disk", "size": "1T", "children": [{"name": "vg0-r0", "type": "lvm", "size": 536870912000}]},
    {"name": "sdd", "type": "disk", "children": [{"name": "logs", "type": "mpath", "children": [{"name": "vg_san-logs", "type": "lvm"}]}]}
  ]
}
`,
  hosts: `127.0.0.1 localhost
10.2.0.1 oak
10.2.0.2 elm
10.2.0.50 nas
`,
  addresses: `2: eth0    inet 10.1.0.1/30 scope global eth0
3: eth1    inet 10.2.0.1/24 scope global eth1
`,
  'os-release': `NAME="Rocky Linux"
ID="rocky"
VERSION_ID="9.4"
`,
  sbd: `SBD_DEVICE="/dev/mapper/logs"
SBD_WATCHDOG_TIMEOUT=20
`,
  'pcs-commands': `pcs cluster setup forest oak elm
pcs -f new.xml resource create data ocf:linbit:drbd drbd_resource=r0 \\
  promotable promoted-max=1 clone-max=2 notify=true
pcs -f new.xml resource create fs Filesystem device=/dev/drbd0 directory=/srv/db fstype=xfs --group g_db
pcs resource create vip IPaddr2 ip=192.0.2.10 cidr_netmask=24 op monitor interval=10s
pcs resource group add g_db vip --after fs
pcs resource create spare ocf:pacemaker:Dummy
pcs resource delete spare
pcs resource update vip cidr_netmask=25 meta priority=1
pcs constraint colocation add g_db with Promoted data-clone INFINITY
pcs constraint order promote data-clone then start g_db
pcs constraint location g_db prefers oak=50
pcs stonith create fence_oak fence_ipmilan ip=10.9.0.1 pcmk_host_list=oak
pcs stonith level add 1 oak fence_oak
pcs resource defaults update resource-stickiness=100
pcs property set stonith-enabled=true
pcs node standby elm
`,
  'crm-commands': `crm configure primitive web systemd:nginx \\
  op monitor interval=30s
crm configure primitive spare ocf:pacemaker:Dummy
crm configure group g_web web spare
crm configure delete spare
crm resource move g_web oak
crm node standby elm
crm node online oak
`,
  'crm-mon': `Cluster name: forest
Cluster Summary:
  * Stack: corosync
  * Current DC: oak (version 2.1.5) - partition with quorum

Node List:
  * Node oak: standby
  * Online: [ elm ]

Full List of Resources:
  * Clone Set: ms_data [data] (promotable):
    * Promoted: [ elm ]
    * Stopped: [ oak ]
  * Resource Group: g_db:
    * fs\t(ocf:heartbeat:Filesystem):\t Started elm

Node Attributes:
  * Node: elm:
    * master-data     \t: 10000
`,
  'crm-mon-xml': `<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
  <nodes>
    <node name="oak" id="1" online="true" standby="true" type="member"/>
    <node name="elm" id="2" online="true" standby="false" type="member"/>
  </nodes>
  <resources>
    <clone id="ms_data" multi_state="true">
      <resource id="data" resource_agent="ocf:linbit:drbd" role="Promoted"><node name="elm" id="2"/></resource>
      <resource id="data" resource_agent="ocf:linbit:drbd" role="Stopped"/>
    </clone>
    <group id="g_db">
      <resource id="fs" resource_agent="ocf:heartbeat:Filesystem" role="Started"><node name="elm" id="2"/></resource>
    </group>
  </resources>
  <node_attributes>
    <node name="elm"><attribute name="master-data" value="10000"/></node>
  </node_attributes>
</pacemaker-result>
`,
  'sbd-dump': `==Dumping header on disk /dev/mapper/logs
Header version     : 2.1
Number of slots    : 255
Sector size        : 512
Timeout (watchdog) : 15
Timeout (allocate) : 2
Timeout (loop)     : 1
Timeout (msgwait)  : 30
==Header on disk /dev/mapper/logs is dumped
`,
  'drbd-status': `r0 role:Secondary
  disk:UpToDate
  elm role:Primary
    peer-disk:UpToDate
`,
  'proc-drbd': `version: 8.4.11 (api:1/proto:86-101)
srcversion: 0123456789ABCDEF0123456
 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----
    ns:0 nr:8 dw:8 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
`,
  mount: `proc on /proc type proc (rw,nosuid,nodev,noexec,relatime)
/dev/sda1 on / type ext4 (rw,relatime)
nas:/export/media on /srv/media type nfs4 (rw,relatime,vers=4.1,rsize=1048576,soft,proto=tcp,sec=sys,addr=10.2.0.50)
`,
  initiator: `InitiatorName=iqn.2024-05.org.example:oak
`,
};

const HOSTS = ['oak', 'elm', 'ash'];
const connection = (own: number, peer: number): string => `    connection {
        _peer_node_id ${peer};
        path {
            _this_host ipv4 10.1.0.${own + 1}:7001;
            _remote_host ipv4 10.1.0.${peer + 1}:7001;
        }
        net { cram-hmac-alg "sha1"; shared-secret "tiger"; _name "${HOSTS[peer]}"; }
        ${peer === 2 ? 'volume 0 { disk { bitmap no; } }' : ''}
    }\n`;

/** The output of `drbdsetup show` on one of three hosts. The third is diskless. */
export const drbdsetupShow = (own: number): string => `resource "r0" {
    options { quorum majority; }
    _this_host {
        node-id ${own};
        volume 0 { device minor 1001; disk "/dev/${HOSTS[own]}/r0"; meta-disk internal; }
    }
${[0, 1, 2].map((peer) => (peer === own ? '' : connection(own, peer))).join('')}}\n`;
