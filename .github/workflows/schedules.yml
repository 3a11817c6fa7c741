# Simulates random schedules that no earlier run has seen. Only a batch of this size can judge how
# often deadlines are missed: see docs/design/testing.md.
name: Schedules

on:
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:

permissions:
  contents: read

env:
  # The oldest supported version: `rust-version` in Cargo.toml.
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  schedules:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
    - run: SIM_FIRST=$((100000000 + 10000 * GITHUB_RUN_NUMBER)) .ci/schedules 10000
