# The promises of votequorum(5), sentence by sentence. A clause without `judged_as` and `not_judged`
# is a rule of conformance/cluster/judge/votequorum, and names the findings of `quorum.votes`.
page: votequorum(5)
clauses:
  - id: votequorum.purpose.$n
    place: 'OVERVIEW'
    judged_as: [votequorum.minority]
    text: >-
      The service is optional, and prevents split brain, in which two partitions both keep
      operating.
    each:
      - $n: 1
        sentence: 'The votequorum service is ... the corosync project.'
        sha256: 72abbb311b1b2c7374bde9f7bf2d70f7a5c84b9487b8f909b3fc1ee3561e3b48
      - $n: 2
        sentence: 'This service can be ... avoid split-brain situations.'
        sha256: ce2b4a590f67a8eae1918a8a9790ff39c23751ec3e15527bcb3ab4b59433bf79
  - id: votequorum.minority
    place: 'OVERVIEW'
    sentence: 'It does this by ... allowed to proceed.'
    sha256: ffe61953d94f7da3a31c5d29359c99668d981687a55b51d124de0a3a97a4e335
    text: >-
      A partition without more than half of the expected votes is not quorate.
  - id: votequorum.consistent.$n
    place: 'OVERVIEW'
    not_judged: >-
      This is a precondition. If the nodes have different settings, cmapsim's model predicts
      nothing.
    text: >-
      All nodes must have the same settings.
    each:
      - $n: 1
        sentence: 'The service must be ... nodes or none.'
        sha256: 7820ad9f32582a673830634c0d1b487ade450af541d06cd0df08484bbdd3dce7
      - $n: 2
        sentence: 'If it is loaded ... will be unpredictable.'
        sha256: b8ca263bd47b74ba7ecce29fd0c0fb4a508489d47a9bcfab48f7d04246da9938
      - $n: 3
        sentence: 'votequorum reads its configuration from corosync.conf.'
        sha256: 5ca207553d9a82f8119f3b14ece399aaba34354d6bd2d4aa44009ef5277594de
      - $n: 4
        sentence: 'Some values can be ... at corosync startup.'
        sha256: 879faeb60a7cf32d243cfcae27566ff221bdd9f055d91fae7519533e2c230a6b
      - $n: 5
        sentence: 'It is very important ... will be unpredictable.'
        sha256: 6f0824597fd6913f7211a7c1ff24e420d5826c1e7b7c6a4fab5c7ffa13403d26
  - id: votequorum.nodelist.$n
    place: 'OVERVIEW'
    judged_as: [votequorum.majority, votequorum.minority]
    text: >-
      The expected votes are the sum of the votes in the nodelist.
    each:
      - $n: 1
        sentence: 'votequorum requires an expected_votes ... in two ways.'
        sha256: 73b3a824cfb6e80653881ae78bc04d0c3414958dd59d33267cf1af451b6b31e8
      - $n: 2
        sentence: 'The number of expected ... { } section.'
        sha256: cdf934b2a2ed6e5926374f5301fa96d0df26a3f03954078b9baecba72b060569
  - id: votequorum.without_votes
    place: 'OVERVIEW'
    sentence: 'Lack of both will disable votequorum.'
    sha256: 3f892b9f26ffae70923f1f291c9e45c86ee3d2558a34d511ed08fd9dd579556e
    not_judged: >-
      Every cluster in a plan has a nodelist.
    text: >-
      votequorum is disabled if there is neither a nodelist nor expected_votes.
  - id: votequorum.override
    place: 'OVERVIEW'
    sentence: 'If both are present ... from the nodelist.'
    sha256: d518ae52cfba09f308b6bb42abf216b54c30a424be4830c04b657701ecc56c1d
    text: >-
      If corosync.conf sets expected_votes, that number overrides the sum of the votes in the
      nodelist.
  - id: votequorum.two_nodes.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.minority]
    text: >-
      Unless two_node is set, a single node of a two-node cluster is not quorate.
    each:
      - $n: 1
        sentence: 'Enables two node cluster operations (default: 0).'
        sha256: 239ea6b82319d66e9f318df7006471d00bd090d7e998f73c88e0fca508a2e633
      - $n: 2
        sentence: 'The "two node cluster" ... requires special consideration.'
        sha256: 299c0510161da92edfb0b36e490e38a663dbcc831976b75c3227b7ccaf003ed8
      - $n: 3
        sentence: 'With a standard two ... in the cluster.'
        sha256: a33460b6ebc1f28a4450785bb57861460baa383404c3fb42eb45245ed4c483b4
      - $n: 4
        sentence: 'Using the simple majority ... would be 2.'
        sha256: 8824bf17416511bfc3b44ab2f6bab65537c567a13ef47d6e2d7614125477b516
      - $n: 5
        sentence: 'This means that the ... quorate and operate.'
        sha256: 08b147ce3fc0c952e68ce725a1c64b19b9eca75889d63261a29123dad0555249
  - id: votequorum.two_node
    place: 'SPECIAL FEATURES'
    sentence: 'Enabling two_node: 1, quorum ... artificially to 1.'
    sha256: f10472c0cf2b16301b871a4c4df6a37e022e9bcbe2020b441cdda2f495bde92c
    text: >-
      With two_node, a single node of a two-node cluster is quorate.
  - id: votequorum.two_node_waits.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.wait_for_all, votequorum.two_node]
    text: >-
      two_node implies wait_for_all, unless that is set to 0.
    each:
      - $n: 1
        sentence: 'NOTES: enabling two_node: 1 automatically enables wait_for_all.'
        sha256: fdb40ded5d7e49bf8926cd20da376688d9d1f04d9b09e63304b925e44112f81d
      - $n: 2
        sentence: 'It is still possible ... it to 0.'
        sha256: 960f0e2e1764dc89496c1cbd578f5011a8a8b691615104d97319efadc7f7eacd
  - id: votequorum.two_node_disabled
    place: 'SPECIAL FEATURES'
    sentence: 'If more than 2 ... is automatically disabled.'
    sha256: 06f4972d3bbe15379ffcbf3d643cce62c60c0681f3c553cff0ef0c5703f1ce34
    text: >-
      two_node has no effect after more than two nodes have joined.
  - id: votequorum.majority
    place: 'SPECIAL FEATURES'
    sentence: 'The general behaviour of ... soon as possible.'
    sha256: c6181b9fb51d292324e80363fe1d5f8603b44eede079b12f0f7d17cd5e7322f2
    text: >-
      A partition with more than half of the expected votes is quorate immediately.
  - id: votequorum.eight_nodes.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.majority, votequorum.minority]
    text: >-
      Five of eight nodes are quorate, and four are not.
    each:
      - $n: 1
        sentence: 'For example, in an ... + 1) 5.'
        sha256: 7be170e8da7b41e9517c4174c96954f66103cca126f129bc893fda5a159c67b1
      - $n: 2
        sentence: 'As soon as 5 ... can start operating.'
        sha256: f9565629faef74c391a3aa8fca7c1c1dea63a3a4b7f508130f20d195e630a3a0
      - $n: 3
        sentence: 'Using for example an ... quorum to 5.'
        sha256: 5f712b8d3dd2de3b7589ae76429ababf0a395a283329ca6edbe9dd0f908c1957
      - $n: 4
        sentence: 'This condition allows a ... of 3 nodes.'
        sha256: 38453951b331d74a6ce953fff97a507a984550930bf3de4a919fbe59b972a47e
      - $n: 5
        sentence: 'If a 4th node ... stop providing services.'
        sha256: 1fb3877bb90a21c91cfecf0a3b8c76c06886483a91b5b45fb976aadecca0c715
  - id: votequorum.wait_for_all
    place: 'SPECIAL FEATURES'
    sentence: 'When WFA is enabled, ... the same time.'
    sha256: 8eebd41d7cd78e603204049b97bb7e884f8ca421b28db0b67d8dc75ae0466fc8
    text: >-
      With wait_for_all, a newly started node is not quorate until it has seen all nodes at the same
      time, or has joined a node that has seen them.
  - id: votequorum.waiting.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.wait_for_all, votequorum.majority]
    text: >-
      wait_for_all is off unless it is set. It keeps the first nodes that start from fencing the
      later ones.
    each:
      - $n: 1
        sentence: 'Enables Wait For All (WFA) feature (default: 0).'
        sha256: 26ff7a5d68c717a92342b0564e58adc5733dd0ba0bd2de5c4319b536d25a8b7d
      - $n: 2
        sentence: 'This feature has the ... cluster can operate.'
        sha256: 24e7fbbb21af802cae065167b0f540969b5e241340ee0d8ae3f568f222d07b15
      - $n: 3
        sentence: 'A common startup race ... will be fenced.'
        sha256: cc715cbf04348ffddba72eb1dd42270f4597a109978f53d92e391b0ffd7b6aa0
  - id: votequorum.combine.$n
    place: 'SPECIAL FEATURES'
    not_judged: >-
      This is advice. Without wait_for_all, two quorate partitions are reported only as a remark.
    text: >-
      last_man_standing should be combined with wait_for_all.
    each:
      - $n: 1
        sentence: 'It is very useful ... last_man_standing (see below).'
        sha256: 6959958d3630a8d5287ef41cddac83e702eb489c5182597b7306e4f1cb13138e
      - $n: 2
        sentence: 'It is essential to ... High Availability clusters.'
        sha256: c4f690b1b6fcc9c851dbe9f6d740e0e24e7666cf81e14f3b99409a77f6607df9
  - id: votequorum.fixed_votes.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.minority]
    text: >-
      The expected votes do not change, unless last_man_standing is set and its window (10 s by
      default) has passed.
    each:
      - $n: 1
        sentence: 'Enables Last Man Standing (LMS) feature (default: 0).'
        sha256: 95f1125ee7b867344e24a3e19949534b7508c01dffd531642a57e53e93b63594
      - $n: 2
        sentence: 'Tunable last_man_standing_window (default: 10 seconds, expressed in ms).'
        sha256: 049ac332a28c47abeb4e762efe5b79a886eddf53f92f50004f71526efe272856
      - $n: 3
        sentence: 'The general behaviour of ... of the cluster.'
        sha256: f663ddfe4061fb0770b6b3a6a4246b1d116e6192de19f3e74716432f0c520541
  - id: votequorum.last_man_standing
    place: 'SPECIAL FEATURES'
    sentence: '3) after last_man_standing_window timer ... quorum are recalculated.'
    sha256: bcfdecc1b200255836980550e37a0f2ce2ba01f36b50d14005374de05230f89d
    text: >-
      When a quorate partition has lost nodes and the window has passed, the expected votes drop to
      the votes of that partition.
  - id: votequorum.cascade.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.last_man_standing]
    text: >-
      Nodes can fail one after another until two are left, if a majority remains each time.
    each:
      - $n: 1
        sentence: 'Enabling LMS allows the ... under specific circumstances.'
        sha256: 3e9a975551e4d68b604434fdb534956d7c39684508f16aaef23d1eeb7fd5fca2
      - $n: 2
        sentence: 'Using the above 8 ... 2 remaining active.'
        sha256: be0e10a7325ee95b61020550e7a59884b14e850957462d9c04e27ba7f57e2722
      - $n: 3
        sentence: '1) cluster is fully operational with 8 nodes.'
        sha256: fe9085a6d2b07b6108c7d8889bae8b833d4889d1306c8e0976f115de55b6f0bc
      - $n: 4
        sentence: '(expected_votes: 8 quorum: 5)'
        sha256: cc314cf3c36066efbf7d8808ce599122b084dfe655006c6867d5759d4f130a94
      - $n: 5
        sentence: '2) 3 nodes die, ... with 5 nodes.'
        sha256: 708993e42a52516c82c90c75f08df0a01dbbb4bc4b1f51f733cdcf21a3ca6959
      - $n: 6
        sentence: '(expected_votes: 5 quorum: 3)'
        sha256: 7feea928680e688607818b12129e78bad5af7de14682fb6156dd495e911a8c03
      - $n: 7
        sentence: '4) at this point, ... quorate with 3.'
        sha256: d9e62c54a9e1bd553eeb6ad507c58bf86b4a4c7b0e599be87d6354bd2f50913a
      - $n: 8
        sentence: '5) once again, after ... quorum are recalculated.'
        sha256: 42e4d1e207b646d589c28d5e747b3dc1d1fbbbcd1ebc8782578e7e69244b0c29
      - $n: 9
        sentence: '(expected_votes: 3 quorum: 2)'
        sha256: 985009d26a4beb026b948de111925f8ca0207684e125e52d8b39bf9acabb3de2
      - $n: 10
        sentence: '6) at this point, ... quorate with 2.'
        sha256: 70c54967556688d391302238b5a14789a47f8fa31d091d337f47ef83f1c9a3ba
      - $n: 11
        sentence: '7) one more last_man_standing_window ... 2 quorum: 2)'
        sha256: a74e1675ba80e9a8ca1695a4ee3215c118de2e691c2c3e4941730f9961855865
  - id: votequorum.last_node.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.minority, votequorum.tie_breaker]
    text: >-
      The last node is quorate only with auto_tie_breaker.
    each:
      - $n: 1
        sentence: 'NOTES: In order for ... enabled (see below).'
        sha256: fd54b7e6b0ee9594ec578dd2bbc45ff04b00d83c0a47cd34680774952a504b22
      - $n: 2
        sentence: 'If auto_tie_breaker is not ... not be quorate.'
        sha256: d8abce5b952069021ee93826590e4235e77474c563dc89bff7a4c1d834e2c2bf
  - id: votequorum.asymmetric
    place: 'SPECIAL FEATURES'
    sentence: 'LMS does not work ... must vote 1.'
    sha256: e445ef021a79fdb2aa78a7676a61d2c235afee4c909a97ca68e95179b5fcba4a
    not_judged: >-
      Unless each node has exactly one vote, cmapsim's model does not require the expected votes to
      decrease.
    text: >-
      last_man_standing requires each node to have one vote.
  - id: votequorum.device.$n
    place: 'SPECIAL FEATURES'
    not_judged: >-
      corosync refuses to start if a quorum device is combined with either option, so there is no
      membership to judge.
    text: >-
      last_man_standing and auto_tie_breaker disable a quorum device.
    each:
      - $n: 1
        sentence: 'LMS is also incompatible ... will be disabled.'
        sha256: e4f8328fe903b6f3a66445494cbda546ac249c31087327841973eda8dd64c254
      - $n: 2
        sentence: 'ATB is incompatible with ... will be disabled.'
        sha256: 938f2d0040307f29288dca36167b8b009102968161226f97147320758dd9cdb5
  - id: votequorum.half.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.minority, votequorum.tie_breaker]
    text: >-
      Half of the nodes are quorate only with auto_tie_breaker.
    each:
      - $n: 1
        sentence: 'Enables Auto Tie Breaker (ATB) feature (default: 0).'
        sha256: 7cc5c9a842e4e894e31399f9153e77c9c3cb6a224b498be868247e31df6d5231
      - $n: 2
        sentence: 'The general behaviour of ... has 1 vote.'
        sha256: 0f14e59d92708174d0fed81c491ae111fb6d95bf1a45b6343a928cfd6cb884dd
      - $n: 3
        sentence: 'When ATB is enabled, ... a deterministic fashion.'
        sha256: eab53d23ec8a999645ea89b2e1c27bb1f5f42aebd55e3fcd19c5971ddfaa3858
  - id: votequorum.tie_breaker
    place: 'SPECIAL FEATURES'
    sentence: 'By default the cluster ... will remain quorate.'
    sha256: 877ffdaa87d5ded05eeb9ea96541ed7d16b963f37b777b5512d63eff9548b555
    text: >-
      With auto_tie_breaker, the half that contains the tie breaker stays quorate. By default, that
      is the node with the lowest id.
  - id: votequorum.tie_loser
    place: 'SPECIAL FEATURES'
    sentence: 'The other nodes will be inquorate.'
    sha256: 6818a542d570a8bef458cdc5392fd51aef15170e58ddbf39de8c1f790e99cb66
    text: >-
      The half without the tie breaker is not quorate.
  - id: votequorum.tie_breaker_node.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.tie_breaker, votequorum.tie_loser]
    text: >-
      The tie breaker can also be the node with the highest id, or the first node in a list that was
      a member before the split.
    each:
      - $n: 1
        sentence: 'This behaviour can be changed by also specifying'
        sha256: a46bfa67f75ff2b4a4ea562e0bc0750b5fb1c3f5f6d0d95a18e4684cffe7d3a3
      - $n: 2
        sentence: 'lowest is the default, ... will remain quorate.'
        sha256: 279e31f96b192da2c473b7d7be375beb4d503c21ea3125ca8f944586f6f771ef
      - $n: 3
        sentence: 'Alternatively it is possible ... to maintain quorum.'
        sha256: d8e07f882b16abf1e441c9d84c7fa71a2e19b34bc2afbf8718f4afe5b46012ea
      - $n: 4
        sentence: 'If a (space-separated) list ... and so on.'
        sha256: afb585056619aa5a0ab2a2a96145282c83896bbfa70a48f16d51103c1b183933
  - id: votequorum.never_decreases
    place: 'SPECIAL FEATURES'
    sentence: 'The general behaviour of ... votes or quorum.'
    sha256: 69a3f61d828f5694adb21f4d08dc86d18dfd879a8a469b952351492b7ee2b886
    text: >-
      The expected votes do not decrease when nodes are lost.
  - id: votequorum.grows.$n
    place: 'SPECIAL FEATURES'
    judged_as: [votequorum.never_decreases]
    text: >-
      The expected votes increase to the total votes of all members.
    each:
      - $n: 1
        sentence: '1) N node cluster ... higher than 3)'
        sha256: f4b7046f53088e5621959156bafa2e57e398d5418c0f4d923c319e67ed63168a
      - $n: 2
        sentence: '2) expected_votes set to 3 in corosync.conf'
        sha256: 5b026a81b33544cc6e1544978feb6ac7a44586009e3202b654e9c8794c53b678
      - $n: 3
        sentence: '3) only 3 nodes are running'
        sha256: 013b61c694fc40acfa8e04f8382be4b0efc843f51274efa9506a2b5314880862
      - $n: 4
        sentence: '4) admin requires to ... adds 10 nodes'
        sha256: d4376004fbfc55fc621905ab522a159ab734d11c4a1d62f3c9501aa114413a17
      - $n: 5
        sentence: '5) internal expected_votes is automatically set to 13'
        sha256: 232507227ee07f1b1cb193197c14bff2a87b29a5b47bbdb399b615859a7dddd7
      - $n: 6
        sentence: '6) minimum expected_votes is 3 (from configuration)'
        sha256: 538d835338cd1200aae1ba75732c06b23513451e29dd6cb5ee591bb14ccb8b83
      - $n: 7
        sentence: '- up to this ... votequorum behavior -'
        sha256: 2b8e35f29516c61cf34902e71891cc3be0821ef82dd16ddefcd1499e7ee34926
  - id: votequorum.downscale.$n
    place: 'SPECIAL FEATURES'
    not_judged: >-
      The manual page calls the feature incomplete. After a node leaves in this way, cmapsim's model
      predicts nothing until all expected votes are present again. It does check that the expected
      votes do not decrease when a node is lost in any other way.
    text: >-
      With allow_downscale, a node that leaves cleanly lowers the expected votes, but not below the
      number in corosync.conf.
    each:
      - $n: 1
        sentence: 'Enables allow downscale (AD) feature (default: 0).'
        sha256: 077703979185282426300e9ade62c58acb65c270ac2cd538bedd59a867140659
      - $n: 2
        sentence: 'THIS FEATURE IS INCOMPLETE AND CURRENTLY UNSUPPORTED.'
        sha256: 5ece31d94b8a9b6e92027ab46542387bfe1bd86ab506b9a167e1d888f51ee5cc
      - $n: 3
        sentence: 'When AD is enabled, ... to configured expected_votes.'
        sha256: f6a889bf32869b95c50f2f941737c349f74bb5ad6a1432dac8d678f80b4d3dfc
      - $n: 4
        sentence: '7) once the work ... from the cluster'
        sha256: 6c023a525f04b5461e3653cd98e87b632cd3b53af4986044772743ac019600d2
      - $n: 5
        sentence: '8) using an ordered ... work as usual.'
        sha256: a7c1c27efe82ab46d5cb5dcd9c0c97afaa568d0da89a6a2526ff79894f6b6595
  - id: votequorum.tracking.$n
    place: 'SPECIAL FEATURES'
    not_judged: >-
      cmapsim's model lets a starting node expect anything from the votes in its corosync.conf up to
      the most votes that the cluster has had.
    text: >-
      With expected_votes_tracking, a starting node expects at least the highest number of votes
      that it has ever expected.
    each:
      - $n: 1
        sentence: 'allow_downscale implicitly enabled EVT (see below).'
        sha256: 4595ebb4be4b1bb3259e030dd3dc101444d4ff778d6a129632bfdeeb73032415
      - $n: 2
        sentence: 'Enables Expected Votes Tracking (EVT) feature (default: 0).'
        sha256: 37eec22913130badca13b485e791ce70a73eb776cc9f8eb20523815405960172
      - $n: 3
        sentence: 'Expected Votes Tracking stores ... current quorate cluster).'
        sha256: 974a39b910f5f658eb7775a139841b6ee6e907e07cb346ae048a0e1525e767eb
      - $n: 4
        sentence: 'This is useful for ... after using allow_downscale.'
        sha256: e5349b19f94081b788ce32470759b5bb2ff55d0824aec1a4b43a7f54a90d01c8
      - $n: 5
        sentence: 'Note that even if ... never gets reduced.'
        sha256: 6efdcd5a5350ce12aea845998c453d022faf3baadac461a36fcf08b7503c0c63
      - $n: 6
        sentence: 'The value is held ... a different cluster.'
        sha256: 423eedc33da96ba1a0a3dfe07e47f0575431bfe9c8a01436a4960b1c1e1cb910
  - id: votequorum.combined
    place: 'VARIOUS NOTES'
    sentence: '* WFA / LMS ... used combined together.'
    sha256: 5c214fc26a8e8896cc45bdac654bcb10103620ab72917d67cae3d6c2f3021f17
    judged_as: [votequorum.wait_for_all, votequorum.last_man_standing, votequorum.tie_breaker]
    text: >-
      The features work together.
  - id: votequorum.votes.$n
    place: 'VARIOUS NOTES'
    judged_as: [votequorum.majority, votequorum.minority]
    text: >-
      quorum_votes in the nodelist sets a node's number of votes.
    each:
      - $n: 1
        sentence: '* In order to ... are two options:'
        sha256: 84e26c99d2620780eafd360b5b4aa7e098607fef59e101415474288fcca704e9
      - $n: 2
        sentence: 'In the event that ... will be used.'
        sha256: abe269619a9742b6eb4ca55ae5aa2aa2d28ba7bbae6a5cfa89fae7c128591a5f
  - id: votequorum.reload.$n
    place: 'VARIOUS NOTES'
    judged_as: [votequorum.majority, votequorum.minority, votequorum.two_node]
    text: >-
      A reload changes votes, expected votes and two_node, and nothing else.
    each:
      - $n: 1
        sentence: '* Only votes, quorum_votes, ... changed at runtime.'
        sha256: 0e89036af6dce0b74fbfdd4c246f2d4e08c2081850d21fff05f72f37ab70927f
      - $n: 2
        sentence: 'Everything else requires a cluster restart.'
        sha256: ab828a137b3208fbcfcad04ca8e2181f43bd367ec5a6d6328e5e7b09d3ede99b
