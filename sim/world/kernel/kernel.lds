/* Puts the world's kernel at kKernelAddress of calls/processes.h. GNU ld, gold and lld have no common
 * option for a base address, but all of them read this script. */
ENTRY(_start)
SECTIONS {
  . = 0x7e8000000000 + SIZEOF_HEADERS;
  .note.gnu.build-id : { *(.note.gnu.build-id) }
  /* lld begins a new segment here, and sim/world/kernel_image.cc maps no page twice. */
  . = ALIGN(4096);
  /* After a switch the processor looks up each page anew, so what nearly each turn runs stands
   * together. These are parts of mangled names. One that matches nothing does no harm. */
  .text : {
    *(.text .text.mem* .text.strlen)
    /* Each call */
    *(.text.*CmapsimOnShortcut* .text.*NeedsFrame* .text.*NeedsNoMask* .text.*CallOf*
      .text.*ExecuteE* .text.*ForcesBuffer* .text.*AttendToNetwork* .text.*FireDescriptorTimers*
      .text.*NoteReaction* .text.*CopyBorrowedFor* .text.*NetworkSocketOf* .text.*FindSocket*
      .text.*KnownE* .text.*ClaimTable* .text.*FactsOf* .text.*GoBeyondRealBuffer*
      .text.*NoteForCheckpoint* .text.*AnswerForSystemLog* .text.*NoteDescriptors* .text.*NoteCall*
      .text.*CountSystemCall* .text.*RecordE* .text.*HasSignalsToRun* .text.*PendingE*
      .text.*PassE*)
    /* Clocks */
    *(.text.*ClockGettime* .text.*IsClock* .text.*CountReading* .text.*PayReading* .text.*ReadClock*
      .text.*StartOf* .text.*UptimeOf* .text.*GetTimeOfDay* .text.*AfterMs* .text.*DateNow*
      .text.*NextTimer* .text.*FireTimers* .text.*FireTcpTimers* .text.*NextTcpTimer*)
    /* Switches */
    *(.text.*WaitInterrupted* .text.*TakeSignals* .text.*WaitE* .text.*WaitOn* .text.*NextE*
      .text.*WaitIndex* .text.*IsClosing* .text.*UnlockGate* .text.*GiveTurn*
      .text.*ShowRegisters*
      .text.*BlockSignalsNow* .text.*AwaitTurn* .text.*SleepE* .text.*WakeE* .text.*WakeOn*
      .text.*WakeAt* .text.*MarkForPoll* .text.*Wakeup* .text.*IsStillIdle* .text.*NoteEvent*
      .text.*NoteReadyEpoll* .text.*StampOfEvents*)
    /* Polls */
    *(.text.*EpollWait* .text.*PollE* .text.*PollUntil* .text.*PollMasked* .text.*CorrectPoll*
      .text.*TakeEvents* .text.*RepeatEvents* .text.*StaysReady* .text.*Token* .text.*NotifyE*
      .text.*ExchangeBytes* .text.*ReceiveFrom* .text.*SendToE*)
    /* Datagrams */
    *(.text.*CallOnNetwork* .text.*ExchangeMessage* .text.*Datagram* .text.*Arriv* .text.*Deliver*
      .text.*Enqueue* .text.*ChargeOf* .text.*FindReceiver* .text.*AtPort* .text.*Accepts*
      .text.*HasDescriptor* .text.*LinuxNameOf* .text.*BindIfUnbound* .text.*ParseSockaddr*
      .text.*WriteSockaddr* .text.*RouteE* .text.*HasAddress* .text.*NodeOf* .text.*IsAnyE*
      .text.*IsIpv4* .text.*IsLoopback* .text.*IsCut* .text.*LinkTo* .text.*MtuTo* .text.*HeadersTo*
      .text.*FragmentsOf* .text.*SendOverLink* .text.*Parts* .text.*ByteQueue* .text.*FreeBytes*)
    *(.text.*)
  }
  . = ALIGN(4096); /* lld maps what follows without the right to execute */
  .rodata : { *(.rodata .rodata.*) }
  .eh_frame_hdr : { *(.eh_frame_hdr) }
  .eh_frame : { *(.eh_frame) }
  . = ALIGN(4096);
  .data.rel.ro : { *(.data.rel.ro .data.rel.ro.*) }
  .got : { *(.got) }
  .got.plt : { *(.got.plt) }
  .data : { *(.data .data.*) }
  /* Likewise the small variables, behind the arrays. */
  .bss : { *(SORT_BY_ALIGNMENT(.bss*)) *(COMMON) }
}
