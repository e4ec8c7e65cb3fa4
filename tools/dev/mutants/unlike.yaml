# For mutants of the reimplementation. Where the pages are silent, it does what corosync does,
# except that its dispatches react to errnos in another way.
target: reimplementation
compatible: yes
expectations: []
