# Checked with actionlint. This workflow has not run yet, and the tests have not run on Windows or macOS.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: 1
  DOTNET_NOLOGO: 1

jobs:
  # A job of its own: other failures must not hide whether a scenario gives the same events on every system.
  golden-hashes:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: dotnet test --filter-class '*.GoldenHashTests' '*.TranscriptTests'

  tests:
    strategy:
      fail-fast: false
      matrix:
        # With CI=true the analyzers run, and a missing program fails its tests. Serf and Redis come from apt-get, so
        # their tests are skipped on the other systems.
        include:
          - { os: ubuntu-latest, ci: "true" }
          - { os: windows-latest, ci: "false" }
          - { os: macos-latest, ci: "false" }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The version comes from the tags.
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v2 # For Consul and Nomad.
        if: runner.os == 'Linux'
      - run: CI=${{ matrix.ci }} .ci/run
