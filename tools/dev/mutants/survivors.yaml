# Mutants that no check detects, each with the reason.
# tools/dev/mutation names survivors that are missing here.

# No client can see the change, as long as the service keeps docs/corosync/wire.md.
equivalent:
  # The changed call does the same.
  typed.cmap_get_string.constant.13f0bed8: The buffer is larger than any value.
  socket_transport.NextEvent.condition.85498c6c: The buffer is larger than the event.
  ring_transport.WaitForEvent.constant.2229cf15: poll waits without a limit for every negative number.
  socket_transport.WaitForEvent.constant.0ea3f567: poll waits without a limit for every negative number.
  ring_transport.WaitForEvent.constant.6a6f59b3: Without a limit poll never returns 0.
  socket_transport.OpenChannel.constant.b7d913cd: Protocol 1 is that of unix sockets, as 0 is.
  messages.PutName.operator.a17a17c2: It copies no bytes.
  ring.CopyIn.operator.bc6a8e31: It copies no bytes.
  ring.constants.constant.31836119: A buffer for a path has a byte more.
  # The program never reaches the change, or overwrites its effect.
  typed.GetNumber.constant.c8d74168: The number is written before it is read.
  dispatch.NextOfTracker.constant.e1f57a08: The size is written before it is read.
  descriptor.Unmap.deletion.aef6ef19: Only the destructor unmaps.
  setup.ReceiveAll.constant.2126e974: The end of the stream was handled above.
  ring_transport.WaitForEvent.constant.7c9c422a: Whoever waits was told before that no event and no byte is left.
  ring_transport.WaitForEvent.operator.0e513f8b: Whoever waits was told before that no event and no byte is left.
  handles.Add.operator.825a604f: Checks need only differ, and they do.
  socket_transport.Send.operator.bd2c15b4: Both errnos become CS_ERR_LIBRARY.
  socket_transport.Receive.constant.baf4df48: The service writes nothing into the stream, so that only its end makes it ready.
  # The change has an effect only if the service sends an invalid message.
  connection.Ask.operator.db28fd46: Every reply fits, and answers its request.
  messages.Understand.constant.599780a3: Every name of a key fits.
  messages.TakeItem.deletion.5367b371: Every name of a key fits.
  transport.RemoveDirectoryOf.operator.b95bda20: Every name that the service gives is of a connection.
  socket_transport.~SocketTransport.constant.a64f7a3d: All names are in one directory.
  socket_transport.NextEvent.operator.8c2b827d: Every event is longer than its head, and states its size.
  socket_transport.Receive.operator.21289dbc: Every reply is longer than its head.
  socket_transport.NextEvent.constant.132c89c1: No event is empty.
  messages.IsResult.operator.5cf6df5d: The service never sends this code.
  messages.IsResult.operator.3ad70402: The service sends no number that is no code.
  messages.Understand.operator.4f4760ef: Every event states its size.
  messages.Answers.operator.d01db36f: Every reply states its size, and has a code.
  messages.Answers.deletion.73232c7a: Every reply states its size, and has a code.
  setup.constants.constant.1c4ab7c3: The service refuses what is sent now, with the same error.
  setup.MakeAddress.deletion.96433623: The service gives names that fit.
  messages.PutValueLength.constant.ccbac7ab: corosync looks at no byte behind the last field of a request.
  # corosync's own library does the same, and no page promises more.
  cmap.cmap_context_get.deletion.63a04a77: A place for the context that is NULL crashes libcmap 3.1.7, too.
  # Mutants of the service that only cost memory or time.
  key_tree.Reserve.operator.d881ee5c: The list of nodes grows later.
  iterator.Remove.deletion.d5c54ef6: The places of iterators are not used again.
  fresh_keys.FreshCorosyncKeys.deletion.93b4600d: The keys of all releases are made, also for the usual one.
  # The service does not send the effect of the change.
  service.Announce.condition.b0247eac: The watcher of `serve` does not look at the value.
  # Mutants of error handling whose effect is the same, or needs an invalid message.
  socket_transport.Receive.constant.1be98263.pages: Without a limit poll never returns 0.
  socket_transport.Receive.operator.47cc9e69.pages: Without a limit poll never returns 0.
  ring_transport.WaitForEvent.constant.2229cf15.pages: poll waits without a limit for every negative number.
  ring_transport.WaitForEvent.operator.0e513f8b.pages: Whoever waits was told before that no event and no byte is left.
  connection.Open.deletion.81a8792c.pages: In glibc a semaphore of zeros has the count 0 already.
  socket_transport.NextEvent.operator.375d8420.pages: No event is empty.
  ring.Write.operator.c398eed7.pages: The ring holds one request at a time, and has space for the largest.
  connection.Ask.deletion.bbb803d0.pages: A datagram is sent whole, or not at all.
  ring.Peek.operator.b245fa5e.pages: No chunk is as large as its ring.
  ring.Peek.constant.03f6559b.pages: No chunk is as large as its ring.
  descriptor.Map.deletion.0cd7e968.pages: The service's files have their sizes.
  setup.Understand.constant.dbb85d20.pages: The service sends no positive error.
  setup.MakeAddress.deletion.96433623.pages: The service gives names that fit.
  # Mutants of error handling that keep the contract in another way.
  socket_transport.Open.deletion.44388aaf.pages: The next call fails with EBADF, which gives CS_ERR_LIBRARY.
  setup.SetUp.deletion.13f04df7.pages: The next call fails with EBADF, which gives CS_ERR_LIBRARY.
  ring_transport.Send.operator.eeae2992.pages: An errno of sem_post gives CS_ERR_LIBRARY if the service is gone.
  ring_transport.Send.condition.57354fbc.pages: An errno of sem_post gives CS_ERR_LIBRARY.
  ring_transport.Send.operator.a52bcb8e.pages: Each errno of send gives CS_ERR_LIBRARY.
  ring_transport.TakeReply.operator.60b2f9ed.pages: It waits on after each errno.
  ring_transport.TakeReply.operator.ba118546.pages: EINTR gives CS_ERR_INTERRUPT, and it waits on after other errnos.
  socket_transport.Receive.operator.6eb316e3.pages: EINTR gives CS_ERR_INTERRUPT, and it waits on after other errnos.
  setup.WaitReadable.operator.87ac17bd.pages: EINTR gives CS_ERR_INTERRUPT, and it waits on after other errnos.

# No check detects these, but a client may be able to see them. They count against the rate.
open:
  ring_transport.TakeReply.constant.b57e6f1b.pages: A reply just before the end of the service gives CS_ERR_ACCESS.
  ring_transport.NextEvent.operator.92fbf9ac.pages: After a failed recv, the descriptor is readable once without an event.
  handles.Remove.operator.db05250a: Two threads that finalize one handle at one instant both get CS_OK.
  messages.Understand.operator.2a59ce56: A value without bytes has another pointer.
  socket_transport.Send.condition.62fe0a22: A failed writev gives CS_ERR_LIBRARY instead of its errno's code, which the contract allows.
  socket_transport.Send.operator.732e689a: A failed writev gives CS_ERR_LIBRARY instead of its errno's code, which the contract allows.
  ring.~Ring.constant.2c341d34: The ring says that fewer sides hold it than do.
  ring_transport.TakeReply.constant.52446b8f: A reply just before the end of the service is dropped.
  socket_transport.NextEvent.constant.d36e0459: The control file says that fewer events wait than do.
  socket_transport.Receive.condition.308b9869: A signal ends the wait for a reply.
  socket_transport.~SocketTransport.operator.df192d62: The control file is removed while the service still has it.
  transport.RemoveDirectoryOf.condition.31e5ba77: An empty directory stays in /dev/shm.
  ring_transport.TakeEvent.operator.2d95fbef: A byte that comes before its event is counted wrongly.
  cmap.cmap_initialize_map.deletion.08a20368: It gives CS_OK when no handle is left.
  # Mutants of the service. Checks compare no measured times, and remove no first keys.
  idle_ring.Measured.deletion.308db457: Other statistics get the mean time of the token.
  idle_ring.Measured.operator.537c366c: The mean time of the token is wrong after the statistics were cleared.
  idle_ring.constants.constant.a0527577: The mean time of the token is taken over one token more.
  store.ForEach.deletion.1425d9b6: A list of the first keys lacks those that were changed.
  store.ForEach.condition.d29d96c7: A list of the first keys lacks those that were changed.
  service.ForEachKey.deletion.232815d9: Listing the keys of the service returns no keys.
  store.Reset.deletion.8fb0b418: A change to the first keys is lost.
  store.Reset.deletion.3e074dc2: A first key that the plan removes stays.
  store.Reset.operator.09fe589c: A first key that the plan removes stays.
  peer_step.SetFirstStatistics.deletion.f5fb4e69: A statistic that the plan removes stays.
  service.MapOf.operator.accf94f0: The statistics of links to other nodes are missing.
  service.Announce.deletion.2421ad4c: The daemon's own trackers react after those of all clients.
  key_tree.Split.deletion.523bebfc: A new key at a split node counts as one that the daemon never releases.
  map.Reset.deletion.f1f73281: The places of iterators stay in use after a restart.
  stats_map.Restart.deletion.eade9c1f: The trackers of statistics leave entries behind at a restart.
  stats_map.Restart.constant.460b3567: The statistics of connections are made before a client asks for them.
  # These violate an invariant of the service, so the check reports an internal error (status 2).
  key_tree.Release.operator.f5bd98e0: A node is released although it has a tracker.
  rules.AdjustInteger.constant.a44ae106: A 64-bit integer cannot be incremented.
  stats_map.Adjust.condition.0b77498b: A statistic that is not an integer is incremented.
  stats_map.Adjust.operator.1c917ea7: A statistic that is not an integer is incremented.
