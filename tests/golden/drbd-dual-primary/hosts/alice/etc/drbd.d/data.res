resource data {
  net {
    protocol C;
    fencing resource-and-stonith;
    allow-two-primaries yes;
    after-sb-0pri discard-zero-changes;
    after-sb-1pri discard-secondary;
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
      disk /dev/vg0/data;
    }
  }
  on bob {
    node-id 1;
    address 10.1.1.32:7788;
    volume 0 {
      disk /dev/vg0/data;
    }
  }
  connection {
    path {
      host alice address 10.1.1.31:7788;
      host bob address 10.1.1.32:7788;
    }
    path {
      host alice address 10.2.1.31:7788;
      host bob address 10.2.1.32:7788;
    }
  }
}
