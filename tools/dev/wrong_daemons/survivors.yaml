# The mutants of samples.jsonl that `check --cluster` has missed, or that their code shows to be
# beyond it, by name.
#
#   effect     what the change does, and perhaps what `check --cluster` lacks to detect it
#   harmless   it breaks no documented promise to a client or to another node

totempg.c-763-1-deletion:
  effect: Packed messages are dropped if totem's queue is full; no generated plan has both at once.

votequorum.c-2311-1-deletion:
  effect: The node is not checked for NULL, and the first one comes from a static table.
  harmless: true

totemconfig.c-1341-8-constant:
  effect: A function returns 1 for success, and its caller tests only for -1.
  harmless: true

totemconfig.c-501-4-deletion:
  effect: A right configuration is refused, which gives status 2.

totemconfig.c-2245-6-condition:
  effect: A daemon with a right `keyfile` does not start, which gives status 2.

totemconfig.c-1717-6-condition:
  effect: A daemon with udpu does not start, which gives status 2.

totemconfig.c-570-57-operator:
  effect: '`crypto_cipher` is ignored. No node started with another cipher; now `links.crypto` judges that.'

totemsrp.c-4440-1-deletion:
  effect: A merge waits for the consensus timeout. No oracle timed a merge; now `members.prompt/merge` does.

cfg.c-696-15-operator:
  effect: A reload deletes keys and sets them again. No oracle of clusters tracks keys.

totemconfig.c-1905-5-condition:
  effect: The multicast address is wrong. No plan has the transport udp.

totemconfig.c-1569-5-condition:
  effect: The multicast address does not follow from the name. No plan has the transport udp.

totemconfig.c-2079-2-deletion:
  effect: IPv6 without a node id is accepted. No plan has this forbidden file.

totemsrp.c-3578-15-operator:
  effect: Finished callbacks are kept, and run at each token. No oracle sees memory or work grow.

cpg.c-1044-2-deletion:
  effect: Each iteration leaks its entries. No oracle sees memory or work grow.

totemconfig.c-1237-14-operator:
  effect: It reads behind an array, which only a build with a sanitizer shows.

sync.c-258-21-constant:
  effect: A list that is sorted is sorted again.
  harmless: true

totemsrp.c-2317-1-deletion:
  effect: The variable is only compared with its own next value.
  harmless: true

votequorum.c-2536-2-deletion:
  effect: A list entry is not reset before its memory is freed.
  harmless: true

totemconfig.c-2181-1-deletion:
  effect: A missing key file is still refused, by the read that follows.
  harmless: true

totemsrp.c-4706-1-deletion:
  effect: The version of a token from the other byte order is not copied, after it has been checked.
  harmless: true

totemsrp.c-855-1-deletion:
  effect: The field is 0 already.
  harmless: true

cpg.c-1912-2-deletion:
  effect: It is the break of the last case.
  harmless: true

votequorum.c-1840-8-constant:
  effect: No caller reads the result.
  harmless: true

totemsrp.c-1199-4-deletion:
  effect: A search goes on after it has found its entry.
  harmless: true

votequorum.c-2842-1-deletion:
  effect: The library does not read the id of this reply.
  harmless: true

totemsrp.c-3259-19-operator:
  effect: No two nodes have the same id.
  harmless: true

# The second sample.

totemsrp.c-3225-1-deletion:
  effect: A commit token that is lost is sent again with a wrong size, which costs a timeout. No oracle times a membership under loss.

totemsrp.c-3286-26-constant:
  effect: The function that fills the list sets its length to 0 first.
  harmless: true

totemconfig.c-503-7-condition:
  effect: A right configuration with several links is refused, which gives status 2.

sync.c-341-1-deletion:
  effect: The id of a barrier is 0, and the message is cleared before.
  harmless: true

totemknet.c-519-1-deletion:
  effect: The reply takes the node's id from the request.
  harmless: true

totemsrp.c-3670-1-deletion:
  effect: The token lacks the backlog, by which nodes share the window. No oracle compares the shares of senders.

totemconfig.c-2140-61-operator:
  effect: udpu with a hash but no cipher is accepted. No plan has this forbidden file.

totemknet.c-795-1-deletion:
  effect: The length of an address is not initialised, which only a build with a sanitizer shows reliably.

totemsrp.c-1634-1-deletion:
  effect: The log never warns of a late token. No oracle demands that line.

totemsrp.c-2387-27-constant:
  effect: A recovery sends messages again that all nodes have. No oracle sees memory or work grow.

totemconfig.c-204-5-condition:
  effect: '`runtime.config.totem.knet_compression_level` is missing. No oracle lists the keys that a daemon must have.'

totemconfig.c-512-8-constant:
  effect: IPv4 beside IPv6 on the first link is accepted. No plan has this forbidden file.

totemconfig.c-2040-22-constant:
  effect: The transport udp is accepted without a multicast address. No plan has that transport.

totemconfig.c-169-91-constant:
  effect: A setting of 1 gives the default, and one of 0 does not. No plan has these values.

votequorum.c-2127-3-deletion:
  effect: A node does not take the votes of the device from a quorate one. In no plan do these differ between nodes.

totemsrp.c-4972-30-operator:
  effect: A message in an idle cluster waits until the token is no longer held. No oracle times a message.

totempg.c-910-1-deletion:
  effect: A message of the daemon itself can overflow totem's queue; no generated plan has both at once.

totemsrp.c-4388-2-deletion:
  effect: A failed allocation crashes the daemon. No plan injects that fault into a daemon.

sync.c-170-1-deletion:
  effect: A failed allocation at the start is not noticed. No plan injects that fault into a daemon.

totemsrp.c-3046-1-deletion:
  effect: No receiver reads this field of this message.
  harmless: true

votequorum.c-2142-12-constant:
  effect: The variable is only compared with 0.
  harmless: true

votequorum.c-1229-9-constant:
  effect: The result is only compared with 0.
  harmless: true

totempg.c-723-28-constant:
  effect: The field is set to 0 when the buffer is used again.
  harmless: true

totemsrp.c-1481-17-constant:
  effect: A list that is only searched can have one node twice.
  harmless: true

votequorum.c-2563-21-constant:
  effect: A timer that has expired is deleted, which libqb refuses.
  harmless: true

votequorum.c-800-2-deletion:
  effect: A new file stays empty, with a warning in the log, and an empty file is read as 0 too.
  harmless: true

totemsrp.c-793-62-constant:
  effect: The statistics do not read the oldest entry, and it is cleared when it is used again.
  harmless: true

totemconfig.c-1555-1-deletion:
  effect: With udp or udpu, a reload keeps link 0's old state and ping times in `runtime.config`.

cpg.c-1374-1-deletion:
  effect: A delivery has an undefined size in its header, which IPC over sockets relies on.

cfg.c-479-2-deletion:
  effect: The timer of an abandoned shutdown still fires, and can cancel a later shutdown.

totemconfig.c-349-105-constant:
  effect: A `join` of 0 is refused instead of giving the default.

totemconfig.c-551-1-deletion:
  effect: The hash is an undefined pointer if neither `crypto_hash` nor `secauth` sets it.

totemsrp.c-4221-2-deletion:
  effect: Delivery aborts instead of stopping if a sequence number is beyond the sort queue.

totemsrp.c-4953-9-constant:
  effect: No caller reads the result of the commit token's handler.
  harmless: true

totemsrp.c-4768-1-deletion:
  effect: A member's stale join message is not recognised, and starts a needless new ring.

totemsrp.c-3567-2-deletion:
  effect: An undefined value decides whether a token callback is kept or deleted.

totemsrp.c-2107-14-constant:
  effect: Only the log line about nodes that left without a leave message is wrong.
  harmless: true

totemknet.c-1559-1-deletion:
  effect: Listing knet's hosts is not checked, and does not fail with a valid handle.
  harmless: true

votequorum.c-1519-1-deletion:
  effect: With `expected_votes_tracking`, the saved value does not replace the configured one.

sync.c-495-11-constant:
  effect: The initial value is overwritten before it is read.
  harmless: true

totempg.c-1282-24-operator:
  effect: An undocumented threshold of flow control moves by one percent of the queue.
  harmless: true

totemknet.c-326-26-constant:
  effect: Each unicast gets a second, undefined destination, so another node may get the token.

totemsrp.c-2455-2-deletion:
  effect: Messages resent in recovery lack the new ring's id, so they are taken as foreign.

totemsrp.c-2041-32-constant:
  effect: The filled entries are overwritten or lie past the list's length, and are not read.
  harmless: true

totemknet.c-1132-1-deletion:
  effect: An allocation at start is not checked; if it fails, no daemon starts either way.
  harmless: true

votequorum.c-1354-6-deletion:
  effect: The tracking file is not opened, so expected votes are forgotten at a restart.

totemconfig.c-1034-30-operator:
  effect: The check for duplicate ids can skip only the first node, which has none before it.
  harmless: true

totemsrp.c-4517-7-condition:
  effect: The list of nodes that left cleanly is wrong, and only a log line uses it.
  harmless: true

totemsrp.c-4028-3-deletion:
  effect: With `cancel_token_hold_on_retransmit`, a held token is not passed on at once.

totemknet.c-504-1-deletion:
  effect: The knet handle is not checked for NULL, and no instance starts without one.
  harmless: true

totemsrp.c-3259-2-deletion:
  effect: The first listed node makes the commit token, not the lowest, which upsets merges.

totemconfig.c-1823-1-deletion:
  effect: The table of links is not cleared at start, so reused memory can give bogus settings.

cpg.c-2047-2-deletion:
  effect: A zero-copy message has an undefined id, so it is lost or reaches the wrong handler.
