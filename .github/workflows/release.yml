# Makes the files of a release, and keeps them as an artifact of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

env:
  # The oldest supported version: `rust-version` in Cargo.toml.
  RUSTUP_TOOLCHAIN: "1.100"

defaults:
  run:
    shell: bash

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component rust-src
    - uses: mamba-org/setup-micromamba@v3
    # The runner has runc from Docker. The package of that name would remove Docker.
    - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends buildah podman busybox-static
    - run: .ci/deny
    - run: .ci/dist "$GITHUB_REF_NAME"
    # `.ci/image` replaces the base images, so build once as the manual says.
    - name: Build both Dockerfiles from their base images
      run: |
        version=${GITHUB_REF_NAME#v}
        docker build --tag "localhost/gossipd:$version" --file gossipd/deploy/Dockerfile .
        docker build --tag "localhost/gossipd-demo:$version" --file gossipd/deploy/Dockerfile.demo .
        docker run --rm "localhost/gossipd-demo:$version" gossipd --version
    - uses: actions/upload-artifact@v7
      with:
        name: gossipd-${{ github.ref_name }}
        path: target/release-files
        if-no-files-found: error
