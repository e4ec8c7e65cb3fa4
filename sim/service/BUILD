# This directory has the simulated CMAP service: its state machine in cmap/, its messages in wire/,
# and its connections and faults in server/.
