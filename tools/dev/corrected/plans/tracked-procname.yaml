# daemon.crash: a client tracks the name of another one, which has more than 8 bytes.
cmapsim: 1
nodes: 1
steps:
  - run: |
      (sleep 6; echo q) | corosync-cmapctl -t totem.token &
      sleep 1
      key=$(corosync-cmapctl -m stats stats.ipcs.service0.$!. | grep -o '.*procname')
      (sleep 4; echo q) | corosync-cmapctl -m stats -t $key
    status: 0
