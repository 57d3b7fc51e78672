name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * *'

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # some tests read the history
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - uses: actions/setup-node@v4
        with:
          node-version: 26

      - if: github.event_name != 'schedule'
        run: make test test-race-core
      - if: github.event_name == 'schedule'
        run: make explore

  # The slow targets that .ci/run leaves out or shortens.
  nightly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container: node:26-bookworm # they install Debian packages as root
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        target: [mutants, test-browser, test-medusa, test-measure]
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod

      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      - run: make system-deps ${{ matrix.target }}
