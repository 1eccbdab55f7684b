resource pgdata {
  disk {
    fencing resource-and-stonith;
  }
  net {
    protocol C;
    after-sb-0pri discard-zero-changes;
    after-sb-1pri consensus;
    after-sb-2pri disconnect;
  }
  handlers {
    fence-peer "/etc/drbd.d/fence-peer.sh";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
  }
  on alice {
    address 10.1.1.31:7788;
    volume 0 {
      device /dev/drbd0 minor 0;
      disk /dev/vg0/pgdata;
      meta-disk internal;
    }
  }
  on bob {
    address 10.1.1.32:7788;
    volume 0 {
      device /dev/drbd0 minor 0;
      disk /dev/vg0/pgdata;
      meta-disk internal;
    }
  }
}
