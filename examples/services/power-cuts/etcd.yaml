# The workload is a set, because a later write to the same key could hide a lost one.
programs:
  Etcd:
    command: >-
      etcd --name ${{ host }} --data-dir ${{ data }} --pre-vote
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${{ host }}:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${{ host }}:2380
      --initial-cluster e1=http://e1:2380,e2=http://e2:2380,e3=http://e3:2380
    states:
      leader: became leader at term
      follower: became follower at term
      candidate: candidate at term
    standing: { leader: leads, candidate: seeks }
    workload:
      model: set
      every: 300ms
      catch-up: 1s
      operations:
        add: { run: "Etcdctl --endpoints ${{ server }}:2379 put items/${{ value }} ${{ value }}" }
        read:
          { run: "Etcdctl --endpoints ${{ server }}:2379 get --print-value-only --prefix items/" }
  Etcdctl: { command: etcdctl }
hosts:
  "e[1:3]": { roles: Etcd }
  c1: {}
