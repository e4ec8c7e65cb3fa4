# The mutants of samples.jsonl that `check --cluster` has missed, by name.
#
#   effect     what the change does, and for one that is not harmless what the gate lacks
#   harmless   it breaks no documented promise to a client or to another node

totempg.c-763-1-deletion:
  effect: Packed messages are dropped if totem's queue is full; no generated plan has both at once.

votequorum.c-2311-1-deletion:
  effect: The node is not checked for NULL, and the first one comes from a static table.
  harmless: true

totemconfig.c-1341-8-constant:
  effect: A function returns 1 for success, and its caller tests only for -1.
  harmless: true
