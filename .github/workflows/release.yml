name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  package:
    runs-on: ubuntu-24.04
    container:
      # The program needs the C library of this system or a later one.
      image: rust:1.100.1-bookworm
      # `packaging/release` opens the data of earlier releases in namespaces of its own.
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y iproute2
      - run: cargo install --locked cargo-deb
      - run: packaging/release
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: target/dist

  publish:
    needs: [ci, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: target/dist
      - run: sudo apt-get update && sudo apt-get install -y fonts-noto-core fonts-noto-cjk
      - run: packaging/publish "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
