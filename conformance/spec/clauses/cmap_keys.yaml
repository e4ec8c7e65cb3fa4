# The promises of cmap_keys(7) on the statistics map, sentence by sentence.
page: cmap_keys(7)
fails_in: [initialize_map]
clauses:
  - id: cmap_keys.stats.map
    place: 'STATS KEYS'
    sentence: 'These keys are in the stats map.'
    sha256: 5d3d0aa1bc4ccd89af269ee181e628b0625c0a6266c8303b2deb1bbb97b9666b
    judged_as: [cmap_keys.stats.srp, cmap_keys.stats.knet, cmap_keys.stats.ipcs]
    text: >-
      These keys are in the map CMAP_MAP_STATS.
  - id: cmap_keys.stats.read_only
    place: 'STATS KEYS'
    sentence: 'All keys in this map are read-only.'
    sha256: 1ae76dfa8ebe1c14c5e932dd17c550d1335d7ba76cf5789a333d6fa053f66587
    text: >-
      A client cannot set, delete, increment or decrement a statistic.
  - id: cmap_keys.stats.tracked_key
    place: 'STATS KEYS'
    sentence: 'Modification tracking of ... but not prefixes.'
    sha256: b460f9f57166313ada9e74d3877571f059d4de33ed5d7e4b0576709710d59ba6
    text: >-
      A tracker of one statistic is notified when its value changes.
  - id: cmap_keys.stats.tracked_prefix
    place: 'STATS KEYS'
    sentence: 'Add/Delete operations are ... or knet interfaces.'
    sha256: 86ed30e9eaefb1e581312c1a9912323bcc45f53d31057f8d67bc0c6014bb09d1
    text: >-
      A prefix tracker is notified when connections are opened and closed.
  - id: cmap_keys.stats.srp
    place: 'STATS KEYS, stats.srp'
    sentence: 'stats.srp.* Prefix containing statistics about totem.'
    sha256: d39794857ad3736876de39787aec41e6139377cab19243867931428e70700e9e
    text: >-
      Totem has statistics, including all keys that the manual page lists.
  - place: 'STATS KEYS, stats.srp'
    judged_as: [cmap_keys.stats.srp]
    each:
      - id: cmap_keys.stats.srp.typical
        sentence: 'Typical key prefixes:'
        sha256: bd54227b556f6a930982dcb7bbd51ac19dba8f4872208218492c24017276989a
        level: should
        text: >-
          The manual page lists the keys that typically exist.
      - id: cmap_keys.stats.srp.commit_entered
        sentence: 'commit_entered Number of ... entered COMMIT state.'
        sha256: 7449cd03788c30c72ef03be858f55bde8bbb1dd42da8bef414d4ebba263c7b03
        text: >-
          The key commit_entered exists.
      - id: cmap_keys.stats.srp.commit_token_lost
        sentence: 'commit_token_lost Number of ... in COMMIT state.'
        sha256: ae5b4a3d22eb816e859d0b3a692198adf6438ec21850f314c2d0a1f66be11af8
        text: >-
          The key commit_token_lost exists.
      - id: cmap_keys.stats.srp.consensus_timeouts
        sentence: 'consensus_timeouts How many ... consensus about membership.'
        sha256: 949798e50ca7ca9a7b51e0a8f572c6a7a509db728894b6663706690482cde901
        text: >-
          The key consensus_timeouts exists.
      - id: cmap_keys.stats.srp.continuous_gather
        sentence: 'continuous_gather How many ... to reach consensus.'
        sha256: f9b2c0aa77031678fa70241f05ee1b57ca0ae470e2812aeaf8c183b2b40d1f3d
        text: >-
          The key continuous_gather exists.
      - id: cmap_keys.stats.srp.firewall_enabled_or_nic_failure
        sentence: 'firewall_enabled_or_nic_failure Set to ... for long time.'
        sha256: e07e9bec7491616df6eb803f97619fb729792e535072cad2ab66fbdf92dd740f
        text: >-
          The key firewall_enabled_or_nic_failure exists.
  - id: cmap_keys.stats.srp.firewall_reason
    place: 'STATS KEYS, stats.srp'
    sentence: 'The usual reason ... or connection failure.'
    sha256: 210bfeac04f160a99b4775455fc4d0ca95f1235bb3a3388477ba723c4eeb7192
    level: should
    not_judged: 'This gives a reason, and specifies no behaviour.'
    text: >-
      A misconfigured firewall or a broken connection causes this key to be set.
  - id: cmap_keys.stats.srp.$key
    place: 'STATS KEYS, stats.srp'
    judged_as: [cmap_keys.stats.srp]
    text: >-
      The key $key exists.
    each:
      - $key: gather_entered
        sentence: 'gather_entered Number of ... entered GATHER state.'
        sha256: 9fe038f276cefd77c7667de4cca8406e0d13aad151998679c8362783986ae6a2
      - $key: gather_token_lost
        sentence: 'gather_token_lost Number of ... in GATHER state.'
        sha256: b8416aa1ea5be5661dec99163378087b89259ce2f65116cf1964ef871b09a4ed
      - $key: mcast_retx
        sentence: 'mcast_retx Number of retransmitted messages.'
        sha256: 2d562e089ac71b15f7c2b768887e79722fc9dab285a2d246be9de5ed746fee9f
      - $key: mcast_rx
        sentence: 'mcast_rx Number of received multicast messages.'
        sha256: 412a8f015e6aea55fdb630b0071d8061b6ad9fb1dcfe9593bf23623c268dd206
      - $key: mcast_tx
        sentence: 'mcast_tx Number of transmitted multicast messages.'
        sha256: d72fa450fc54596060f0939dd99496260bec73480ea053f89eaf7121162a2cd7
      - $key: memb_commit_token_rx
        sentence: 'memb_commit_token_rx Number of received commit tokens.'
        sha256: fe3c42865f13ebd33311c10519a534e4660392078e8f871c61c91c38e50e67cd
      - $key: memb_commit_token_tx
        sentence: 'memb_commit_token_tx Number of transmitted commit tokens.'
        sha256: 60b8b4c1830e11144a7b0ba03ce5769b357c3c72788b1551a15d49552f4a7018
      - $key: memb_join_rx
        sentence: 'memb_join_rx Number of received join messages.'
        sha256: 4b92e1020ebaab71fe674727f28fa03808c558689d9222e050e62e897dcc4f38
      - $key: memb_join_tx
        sentence: 'memb_join_tx Number of transmitted join messages.'
        sha256: 89d0d4a7b8fd2fd50e4f7ce20a00724acee010d8657effdeebabf493a6855360
      - $key: memb_merge_detect_rx
        sentence: 'memb_merge_detect_rx Number of received member merge messages.'
        sha256: 13b208ef505da4432aa86924180112fdc8a8d9301d6995cad5f8471358dfea3c
      - $key: memb_merge_detect_tx
        sentence: 'memb_merge_detect_tx Number of transmitted member merge messages.'
        sha256: e05fff621f478b6b765252a42ff3255b47489fe628194403b127fe1f4262a1c2
      - $key: orf_token_rx
        sentence: 'orf_token_rx Number of received orf tokens.'
        sha256: 8919a8718f65fbf7465cad783ad42b718eaffe25ead85ac5c902d6be12870237
      - $key: orf_token_tx
        sentence: 'orf_token_tx Number of transmitted orf tokens.'
        sha256: 8c923eefe036dca5d4a97d91b4b07d0f4be6aaf07d1ddbc93036920874999cd5
      - $key: recovery_entered
        sentence: 'recovery_entered Number of ... processor entered recovery.'
        sha256: 25a3bfe4fc25759dc539b126062d5d587c1dfc0ba3696ed456433a5a75394e94
      - $key: recovery_token_lost
        sentence: 'recovery_token_lost Number of ... in recovery state.'
        sha256: b6352c7ddd896adcd7c0e9e8e9e7cd5cf9911cc1a377de3176b038b98edbd6dd
      - $key: rx_msg_dropped
        sentence: 'rx_msg_dropped Number of ... in commit state).'
        sha256: 0edffa732ee68ddbae33fe0a7de007ef02a6f18fe29eecf3bee54b56a50e9d01
      - $key: token_hold_cancel_rx
        sentence: 'token_hold_cancel_rx Number of ... hold cancel messages.'
        sha256: 4e75947ccfa5124fb89d4006cdfdc2e933026d44619953b921369e3c44288224
      - $key: token_hold_cancel_tx
        sentence: 'token_hold_cancel_tx Number of ... hold cancel messages.'
        sha256: e9ae949a86fe48ee2f61c3144c34cb99f0d2cb2d68fe744848ae3e2c0ece3798
      - $key: mtt_rx_token
        sentence: 'mtt_rx_token Mean transit ... token in milliseconds.'
        sha256: 0c3536b80542ddeabdf47a7da336a9c4a3375ec8df383929ccf670fe176fd9a0
  - id: cmap_keys.stats.srp.mtt_rx_token.words
    place: 'STATS KEYS, stats.srp'
    sentence: 'In other words, ... consecutive token receives.'
    sha256: 620eeed2f5a518319a402120b50c8ad900df89c3c562bddce1c45ae57fb32d7f
    not_judged: 'A client cannot tell what the daemon measures.'
    text: >-
      The value is the time between two consecutive tokens.
  - id: cmap_keys.stats.srp.$key
    place: 'STATS KEYS, stats.srp'
    judged_as: [cmap_keys.stats.srp]
    text: >-
      The key $key exists.
    each:
      - $key: avg_token_workload
        sentence: 'avg_token_workload Average time ... the current processor.'
        sha256: fb41b8d1310715c1b5f463051738d5d00077510f1a177325a23c909ae55d865f
      - $key: avg_backlog_calc
        sentence: 'avg_backlog_calc Average number ... the current processor.'
        sha256: d5419e1853c8bfeec2045d4e406e829f1349934f48c2fcd3f7bd29a0e0c05f1a
  - place: 'STATS KEYS, stats.schedmiss'
    not_judged: >-
      This requires a daemon that was not scheduled for several seconds, which never happens to a
      simulated one.
    each:
      - id: cmap_keys.stats.schedmiss
        sentence: 'stats.schedmiss.<n>.* If corosync ... under this key.'
        sha256: 0f96cc5ed2fd3c0fbb0a9cffb0b35297e2248d525fbe4fd37b417ccf9e891ce8
        text: >-
          If the daemon was not scheduled in time, an entry records the pause.
      - id: cmap_keys.stats.schedmiss.ten
        sentence: 'There can be ... will be removed.'
        sha256: 2cd942b8ce302e35acafbafa625ec5ce4f56e1ef648fd9d88922a3c255922140
        text: >-
          There are at most ten entries. A new entry replaces the oldest one.
      - id: cmap_keys.stats.schedmiss.order
        sentence: 'These events will ... 9 the oldest.'
        sha256: ba24081f917ce93ead749873255325aaac45a810c7af6febf74371cbd6d392a6
        text: >-
          The newest entry is number 0.
      - id: cmap_keys.stats.schedmiss.listen
        sentence: 'If you want ... stats.schedmiss.0.timestamp or stats.schedmiss.0.delay.'
        sha256: 5d4665121908b5248735b723a78b32d1f61750a4e2f9ff9fa3dc9e8e036b55e2
        text: >-
          A client that wants to be notified tracks the newest entry.
      - id: cmap_keys.stats.schedmiss.timestamp
        sentence: 'timestamp The time ... with valid milliseconds).'
        sha256: 3f44f402c14985f1c1b14682cad262a32880fa19493de5ff4b5fbe5afc0788fd
        text: >-
          An entry holds the time of the pause, in milliseconds.
      - id: cmap_keys.stats.schedmiss.delay
        sentence: 'delay The time ... ms, float value).'
        sha256: b0025e78d36fbeb28bee682eeae12c5326e6b3c57f5f7ca72370c81c0f02681c
        text: >-
          An entry holds the length of the pause in milliseconds, as a float.
  - id: cmap_keys.stats.clear
    place: 'STATS KEYS, stats.clear'
    sentence: 'stats.clear.* These are ... for various subsystems'
    sha256: 134cadb73d865facfd18b14a2517ce8ce6d0fcadda8bcd6a7f12efdfe198928d
    text: >-
      Setting one of these keys clears the statistics of a part of corosync. The keys cannot be
      read.
  - place: 'STATS KEYS, stats.clear'
    judged_as: [cmap_keys.stats.clear]
    each:
      - id: cmap_keys.stats.clear.totem
        sentence: 'totem Clears the ... srp totem stats.'
        sha256: 15e581ca405efedac884f825c77861634b53988b11f229de69a166e3828fa0aa
        text: >-
          One key clears the totem statistics.
      - id: cmap_keys.stats.clear.knet
        sentence: 'knet Clears the knet stats'
        sha256: d31259d6e8df978ffd7028df0fde60c6fb6a2515119972dbc9b9d4d8e05d4eea
        text: >-
          One key clears the link statistics.
      - id: cmap_keys.stats.clear.ipc
        sentence: 'ipc Clears the ipc stats'
        sha256: 6f6e3a8d62e022a35ca47f224ec44de4f1812efed9dcf76b1733b22cf3cd1ab5
        text: >-
          One key clears the statistics of IPC connections.
      - id: cmap_keys.stats.clear.schedmiss
        sentence: 'schedmiss Clears the schedmiss stats'
        sha256: 9a9d4358674d7862e72ad98ecf14c73f580b6ca4697a5708efdf94ab8c09801a
        text: >-
          One key clears the entries for scheduling pauses.
      - id: cmap_keys.stats.clear.all
        sentence: 'all Clears all of the above stats'
        sha256: 86d79dacc2dc7e2a6feb22cfcb36a27b0375adf853d95643c3877c521464f5f1
        text: >-
          One key clears all statistics.
