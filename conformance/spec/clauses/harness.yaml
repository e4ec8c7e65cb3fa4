# Clauses about cmapsim itself, and not about a target. If one of them fails, cmapsim has a defect.
clauses:
  - id: harness.trace
    place: docs/reference/traces.md
    text: >-
      Every trace is well formed, follows its plan step by step and records how the run ended.
