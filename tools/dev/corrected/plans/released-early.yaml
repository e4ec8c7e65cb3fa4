# group.same/released-early: as fixtures/clusters/findings/rare/lost-in-recovery.yaml, but the links
# heal before a recovery can be aborted, so its variations meet no other defect.
cmapsim: 1
nodes: 3
corosync:
  totem.token: 1000
latency: 1ms
seed: 107289
talk: much
steps:
  - {wait: 1s, rate: 200kbit, on: node1}
  - {wait: 1s, stop: node2}
  - {wait: 1s, heal: all}
