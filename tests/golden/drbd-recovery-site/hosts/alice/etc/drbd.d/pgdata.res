resource pgdata {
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
    fence-peer "/etc/drbd.d/local-peers.sh 2 /etc/drbd.d/fence-peer.sh";
    unfence-peer "/etc/drbd.d/local-peers.sh 2 /usr/lib/drbd/crm-unfence-peer.9.sh";
  }
  volume 0 {
    device /dev/drbd0 minor 0;
    meta-disk internal;
  }
  on alice {
    node-id 0;
    address 10.1.1.31:7788;
    volume 0 {
      disk /dev/vg0/pgdata;
    }
  }
  on bob {
    node-id 1;
    address 10.1.1.32:7788;
    volume 0 {
      disk /dev/vg0/pgdata;
    }
  }
  on charlie {
    node-id 2;
    address 10.1.2.33:7788;
    volume 0 {
      disk /dev/vg0/pgdata;
    }
  }
  connection {
    host alice;
    host bob;
  }
  connection {
    host alice;
    host charlie;
    net {
      protocol A;
      fencing dont-care;
      sndbuf-size 10M;
      on-congestion block;
    }
  }
  connection {
    host bob;
    host charlie;
    net {
      protocol A;
      fencing dont-care;
      sndbuf-size 10M;
      on-congestion block;
    }
  }
}
