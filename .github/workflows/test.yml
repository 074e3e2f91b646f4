# The README's test command and example, on each system. The longer checks are in .ci/.
name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
        python: ["3.11", "3.15"]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: python start.py test
      # One command a step: on Windows, only the status of a step's last command counts.
      - run: python advise.py report examples/sized-campus-2025.yaml --lang en -o rationale.md
      - run: python advise.py import examples/vmware-inventory.csv -o design.yaml
      - run: python advise.py propose design.yaml --lang en
