resource kolab {
  net {
    protocol C;
    fencing resource-and-stonith;
    after-sb-0pri discard-zero-changes;
    after-sb-1pri consensus;
    after-sb-2pri disconnect;
  }
  options {
    auto-promote no;
  }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";
    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
  }
  volume 0 {
    device /dev/drbd0 minor 0;
    meta-disk internal;
  }
  on alice {
    node-id 0;
    address 10.1.1.31:7788;
    volume 0 {
      disk /dev/vg0/kolab;
    }
  }
  on bob {
    node-id 1;
    address 10.1.1.32:7788;
    volume 0 {
      disk /dev/vg0/kolab;
    }
  }
  connection-mesh {
    hosts alice bob;
  }
}
