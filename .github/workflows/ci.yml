name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # As root on Debian, `.ci/run` installs the programs that the slow tests need.
      image: rust:1.100.1-bookworm
      # The fault tests make network namespaces and mount small disks. `--init` reaps the processes of the shops that they kill.
      # Docker's own /dev/shm is too small for the tests' files, and forbids running programs.
      options: --privileged --init --tmpfs /dev/shm:rw,exec,size=9g
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y iproute2 python3-venv
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # For actionlint, cargo-deny and MinIO, which Debian lacks.
      - uses: mamba-org/setup-micromamba@v3
      - run: cargo install --locked cargo-nextest
      - run: REQUIRE_NODE=1 .ci/run

  # Apart from `.ci/run`, because a new advisory can fail a commit that has passed before.
  advisories:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - run: cargo install --locked cargo-deny
      - run: cargo deny --locked check advisories
