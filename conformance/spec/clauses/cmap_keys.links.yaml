# The promises of cmap_keys(7) on the statistics of links and connections. cmap_keys.yaml has the
# others.
page: cmap_keys(7)
fails_in: [initialize_map]
clauses:
  - id: cmap_keys.stats.knet
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'stats.knet.nodeX.linkY.* Statistics about ... tke kronosnet transport'
    sha256: 4fc6c5c0e0b35f97bccd3905692818af486c258c6edaf4bc4c6eb099b873eeee
    text: >-
      Each link to each node has statistics, including all keys that the manual page lists.
  - id: cmap_keys.stats.knet.$key
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    judged_as: [cmap_keys.stats.knet]
    text: >-
      The key $key exists.
    each:
      - $key: connected
        sentence: 'connected Whether the ... connected or not'
        sha256: cf4a16105b1044971b4354843969c2ba7f244339d4da04637c17dbb33aee3bc0
      - $key: up_count
        sentence: 'up_count Number of ... state to UP'
        sha256: b551bfc5dfa72640902e720020c5b02d48a1c58ff1d94c9440a3a68e035f743a
      - $key: down_count
        sentence: 'down_count Number of ... state to DOWN'
        sha256: aee4ebd30bd7bcb095913088e000ce5f8505af3c6671f1988d8f984051a29537
  - id: cmap_keys.stats.knet.latency
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'latency_ave / latency_max ... of this link.'
    sha256: 51c700dec784f8446b87c18c8a23388acff917051f32748b90136e961c3a7563
    judged_as: [cmap_keys.stats.knet]
    text: >-
      The keys latency_ave and latency_max exist.
  - id: cmap_keys.stats.knet.latency_min
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'Note that if ... very large number.'
    sha256: 011d7050b2c6950d4d9f3b5a339192e92466f520f42d5acf49ec8b0d790baacc
    level: should
    not_judged: 'A client cannot tell whether there was traffic.'
    text: >-
      Without traffic, the minimum latency is a very large number.
  - place: 'STATS KEYS, stats.knet.nodeX.linkY'
    judged_as: [cmap_keys.stats.knet]
    each:
      - id: cmap_keys.stats.knet.latency_samples
        sentence: 'latency_samples The number ... of their precision.'
        sha256: ff478c20f98f419390624884b719eb4387248c0a6255b12d0f4d9a3c808f5f67
        text: >-
          The key latency_samples exists.
      - id: cmap_keys.stats.knet.data_packets
        sentence: 'rx_data_packets / tx_data_packets ... on this link'
        sha256: 988ddbe90e4096f02e367878ef1605c3513a48be4ed881c8436d6fae0ac01042
        text: >-
          The keys rx_data_packets and tx_data_packets exist.
      - id: cmap_keys.stats.knet.data_bytes
        sentence: 'rx_data_bytes / tx_data_bytes ... on this link'
        sha256: 75bfe0ee757e851aa7cc663c7a7487d5b4db1fc090f9540d772b124f8b96e271
        text: >-
          The keys rx_data_bytes and tx_data_bytes exist.
      - id: cmap_keys.stats.knet.pmtu_packets
        sentence: 'rx_pmtu_packets / tx_pmtu_packets ... the PMTUd subsystem'
        sha256: 626f3d926838c69555ca4ac9724ed339cd956bf5aa52d80b7cdcec5b9433b08d
        text: >-
          The keys rx_pmtu_packets and tx_pmtu_packets exist.
      - id: cmap_keys.stats.knet.pmtu_bytes
        sentence: 'rx_pmtu_bytes / tx_pmtu_bytes ... the PMTUd subsystem'
        sha256: 85c9b88decc65200deca073c4f05f9728d3bd6e6b5e1e88dc55ced930b1bd1d0
        text: >-
          The keys rx_pmtu_bytes and tx_pmtu_bytes exist.
      - id: cmap_keys.stats.knet.ping_packets
        sentence: 'rx_ping_packets / tx_ping_packets ... sent/received as pings'
        sha256: 5f99c1f226da556b0053156281cd19aab4f3485ecba1ed38d0d414774e78fb5a
        text: >-
          The keys rx_ping_packets and tx_ping_packets exist.
      - id: cmap_keys.stats.knet.ping_bytes
        sentence: 'rx_ping_bytes / tx_ping_bytes ... sent/received as pings'
        sha256: 7bb594b2ecd5927670d000ccbfb72dea877ad6b8877950d5a59d8d1abf4d146d
        text: >-
          The keys rx_ping_bytes and tx_ping_bytes exist.
      - id: cmap_keys.stats.knet.pong_packets
        sentence: 'rx_pong_packets / tx_pong_packets ... sent/received as pongs'
        sha256: b489927cf75eaf5ea39bf6ef18a3a90c17e6d5a172ebd49c66a372e88781f3b9
        text: >-
          The keys rx_pong_packets and tx_pong_packets exist.
      - id: cmap_keys.stats.knet.pong_bytes
        sentence: 'rx_pong_bytes / tx_pong_bytes ... sent/received as pongs'
        sha256: 783d900b9a879bc19b9745988ad21babe5659f41a8d8de627a5730877b677033
        text: >-
          The keys rx_pong_bytes and tx_pong_bytes exist.
      - id: cmap_keys.stats.knet.total_packets
        sentence: 'rx_total_packets / tx_total_packets ... of packets sent/received.'
        sha256: a9cfd34bb399c6c72a059ddb60dbe2e88b1308354beb0f8791b3d452766f0bb1
        text: >-
          The keys rx_total_packets and tx_total_packets exist.
  - id: cmap_keys.stats.knet.total_packets.aggregate
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'The aggregate of ... above packet stats'
    sha256: 6b1899baedb06380479e7b8901ceecb2c41d94d2bfd6bd3ff675adbaca29ac5a
    not_judged: 'The counters keep changing between two requests, so the sum cannot be checked.'
    text: >-
      The total number of packets is the sum of the other packet counters.
  - id: cmap_keys.stats.knet.total_bytes
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'rx_total_bytes / tx_total_bytes ... of bytes sent/received.'
    sha256: 616c78843c46f4715a6b77998f853a2357c1c496c6ebd964809669d7dd455b75
    judged_as: [cmap_keys.stats.knet]
    text: >-
      The keys rx_total_bytes and tx_total_bytes exist.
  - id: cmap_keys.stats.knet.total_bytes.aggregate
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'The aggregate of ... above bytes stats'
    sha256: af50536597cd69facd602b02cb7f29191c9fb8f2803e588c41eb462e32af863d
    not_judged: 'The counters keep changing between two requests, so the sum cannot be checked.'
    text: >-
      The total number of bytes is the sum of the other byte counters.
  - id: cmap_keys.stats.knet.retries
    place: 'STATS KEYS, stats.knet.nodeX.linkY'
    sentence: 'tx_data_retries / tx_pmtu_retries ... socket returning EAGAIN'
    sha256: 8bb060a5791b64c28e66069cdcdabcc978ea12c106f39eb0444e9bcba1992302
    text: >-
      The statistics count how often a transmission had to be retried.
  - id: cmap_keys.stats.ipcs
    place: 'STATS KEYS, stats.ipcs'
    sentence: 'stats.ipcs.* There is ... request was made.'
    sha256: 69ad60c65201023299b7f38c192bac2aee231306b2fdb6afb7f6b8e6bac8be04
    text: >-
      The statistics count the open and the closed connections.
  - id: cmap_keys.stats.ipcs.closed
    place: 'STATS KEYS, stats.ipcs'
    sentence: 'active number of ... corosync was started'
    sha256: e29c0ed60cc6f08ec6b9cc0194a0199a7663eaafffb21ffeaa68dc9b20c6c801
    judged_as: [cmap_keys.stats.ipcs]
    text: >-
      One key counts the open connections, and another counts the closed connections.
  - id: cmap_keys.stats.connection
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'stats.ipcs.ID.* Each IPC ... a unique ID.'
    sha256: 496073fc92392df24269474f670767c20dfd166dbe8cc5b0d6f7f0d3df37880d
    text: >-
      Each connection has its own statistics, under a unique name.
  - id: cmap_keys.stats.connection.id
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'This is in the form [[serviceX:][PID:]internal_id.'
    sha256: 75749bedb3a84db4105c349bc8e305ab1648f3a117867f508805861fe9808aa0
    judged_as: [cmap_keys.stats.connection]
    text: >-
      The name contains the service id and the process id.
  - id: cmap_keys.stats.connection.typical
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'Typical keys in this prefix are:'
    sha256: d37c95da789c6f570984eb369f9db1df6938b79f8f1cb34699443c4a7e81a142
    level: should
    judged_as: [cmap_keys.stats.connection]
    text: >-
      The manual page lists the keys that typically exist.
  - id: cmap_keys.stats.connection.proc_name
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'proc_name process name ... on some platforms)'
    sha256: 3615924672b792299c1421b97a628120e3e15948e22802f8e9a83f6ab5e614a5
    level: should
    not_judged: 'The manual page says that the key may be missing.'
    text: >-
      A key may hold the name of the process.
  - id: cmap_keys.stats.connection.$key
    place: 'STATS KEYS, stats.ipcs.ID'
    judged_as: [cmap_keys.stats.connection]
    text: >-
      The key $key exists.
    each:
      - $key: dispatched
        sentence: 'dispatched number of dispatched messages.'
        sha256: 480476c7d1cc1c3ceba9a10c1f749d2e5ace110e0cd569b85510733256098fbe
      - $key: invalid_request
        sentence: 'invalid_request number of ... non-existing call, ...).'
        sha256: bbdbca458323c846e7173f1e56e3b712ad3afcd90fd712d171cf983fdd4d3fbc
  - id: cmap_keys.stats.connection.name
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'name contains short ... on some platforms).'
    sha256: 2919b51ce729909422618acfbd2b9dcf9e10393f13321e2487f0b3ef764322db
    level: should
    not_judged: 'The manual page says that the key may be missing.'
    text: >-
      A key may hold a short name of the connection.
  - id: cmap_keys.stats.connection.overload
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'overload is number ... because of overload.'
    sha256: babc9f804a6befbab0981ea17f24099eb97585ba97689e6f58b9ea0d3537b0f3
    judged_as: [cmap_keys.stats.connection]
    text: >-
      The key overload exists.
  - id: cmap_keys.stats.connection.queue_size
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'queue_size contains the ... waiting for send.'
    sha256: 8072cb9f789635da45911a238e8553be5f839fb05421167a48712379d532078f
    text: >-
      A key holds the number of messages that are waiting to be sent.
  - id: cmap_keys.stats.connection.$key
    place: 'STATS KEYS, stats.ipcs.ID'
    judged_as: [cmap_keys.stats.connection]
    text: >-
      The key $key exists.
    each:
      - $key: recv_retries
        sentence: 'recv_retries is the ... of interrupted receives.'
        sha256: b50c136a61726b575b4a986a64f41e85552591ef255e48629832e86cd137bb0d
      - $key: requests
        sentence: 'requests contains the ... made by IPC.'
        sha256: 781e0eee43a393a242662c88212e9ebc6f411ce98f5a2063e11218c19404f7c7
      - $key: responses
        sentence: 'responses is the ... the IPC client.'
        sha256: b45153bfed4e54c262f013e1773fab87fdfefa489e65b4444859f6237474e9c7
      - $key: send_retries
        sentence: 'send_retries contains the ... of interrupted sends.'
        sha256: 1f11b0174b7be749ffc4954a10a700192e7c1ea1c723a5a095f5df1fdb27b1e3
  - id: cmap_keys.stats.connection.service_id
    place: 'STATS KEYS, stats.ipcs.ID'
    sentence: 'service_id contains the ... is connected to.'
    sha256: 3af3ce3543089c9e414bc40349ed15acbb73e521733eae1ec36b996304267012
    text: >-
      A key holds the service id.
