name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  # The oldest supported version: `rust-version` in Cargo.toml.
  RUSTUP_TOOLCHAIN: "1.100"

defaults:
  run:
    shell: bash

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v7
      with:
        # Compatibility tests build the latest release from the history.
        fetch-depth: 0
        persist-credentials: false
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cargo/registry
          target/debug
          target/lint
        key: ${{ github.job }}-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.*', 'lab/Cargo.*') }}
    # It fetches programs for tests only as root.
    - run: sudo .ci/tools && sudo chown -R "$USER" .
    # With it, .ci/run gets etcd and kube-apiserver.
    - uses: mamba-org/setup-micromamba@v3
    # The pods run in user namespaces, which Ubuntu restricts.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: .ci/run
      env:
        # Only root can create one here.
        MAY_SKIP: cgroup

  slow:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
        fetch-depth: 0
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cargo/registry
          target/debug
        key: ${{ github.job }}-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.*', 'lab/Cargo.*') }}
    - run: .ci/slow
    - run: .ci/mixed

  # The two commands of the README, and the tests that the second leaves out as costly.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cargo/registry
          target/debug
        key: ${{ github.job }}-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.*', 'lab/Cargo.*') }}
    - run: cargo run --locked --example cluster -- --help
    - run: cargo test --locked --workspace --no-fail-fast
    - run: .ci/costly
