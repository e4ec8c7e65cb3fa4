# corosync does not start with the default of knet_compression_model in its file.
cmapsim: 1
nodes: 1
corosync: {totem.knet_compression_model: none}
steps:
  - {run: corosync-cfgtool -R && corosync-cmapctl -g totem.knet_compression_model, status: 0}
