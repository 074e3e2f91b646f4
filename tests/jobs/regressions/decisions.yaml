# Model-labelled. CONTRIBUTING.md describes the format.

a witness and more memory are bought, and leave the order once they are installed:
  # Two hosts of 64 GB without a witness run VMs of 92 GB.
  design: tests/released/2.0/office.open.yaml
  steps:
  - expect: {status: not-met, rows: {1: open, 2: open}}
  - choose: {row: 1, option: cure}
  - choose: {row: 2, option: cure}
  - expect: {status: met, rows: {2: cure planned}, order: {upgrade at Site 1: 2, server at Site 1: 0}}
  - choose: {row: 2, option: done}
  - expect: {status: met, rows: {2: cure done}, order: {upgrade at Site 1: 0}}

applying the plan after signing decides its rows:
  design: tests/released/2.0/office.open.yaml
  steps:
  - sign: "1.0"
  - apply: all
  - expect: {status: met, rows: {1: cure planned, 2: cure planned}}

a second domain controller ends the warning about a single one:
  design: tests/released/2.0/office.open.yaml
  steps:
  - expect: {findings: {single-domain-controller: yes}, rows: {single-domain-controller: open}}
  - edit: {workload: Domain controller, answers: {deployment: multi-master, instances: 2}}
  - expect: {findings: {single-domain-controller: no}}
