# Mutants that no check detects, each with the reason.
# tools/dev/mutation names survivors that are missing here.

# No client can see the change, as long as the service keeps docs/corosync/wire.md.
equivalent:
  # The changed call does the same.
  ring_transport.WaitForEvent.constant.2229cf15: poll waits without a limit for every negative number.
  socket_transport.WaitForEvent.constant.0ea3f567: poll waits without a limit for every negative number.
  ring_transport.WaitForEvent.constant.6a6f59b3: Without a limit poll never returns 0.
  socket_transport.OpenChannel.constant.b7d913cd: Protocol 1 is that of unix sockets, as 0 is.
  messages.PutName.operator.a17a17c2: It copies no bytes.
  ring.CopyIn.operator.bc6a8e31: It copies no bytes.
  ring.constants.constant.31836119: A buffer for a path has a byte more.
  # The program never reaches the change, or overwrites its effect.
  dispatch.NextOfTracker.constant.e1f57a08: The size is written before it is read.
  descriptor.Unmap.deletion.aef6ef19: Only the destructor unmaps.
  setup.ReceiveAll.constant.2126e974: The end of the stream was handled above.
  ring_transport.WaitForEvent.constant.7c9c422a: Whoever waits was told before that no event and no byte is left.
  ring_transport.WaitForEvent.operator.0e513f8b: Whoever waits was told before that no event and no byte is left.
  handles.Add.operator.825a604f: Checks need only differ, and they do.
  socket_transport.Send.operator.bd2c15b4: Both errnos become CS_ERR_LIBRARY.
  socket_transport.Receive.constant.baf4df48: The service writes nothing into the stream, so that only its end makes it ready.
  # The change has an effect only if the service sends an invalid message.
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
  # No request of a client reaches the change, or the service does not send its effect.
  # corosync would already have used freed memory, and may then do anything.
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
