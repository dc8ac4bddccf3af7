name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    uses: ./.github/workflows/script.yaml
    with:
      name: run
      command: .ci/run
      # The budget of .ci/run, and the first build of its programs.
      minutes: 120
      save-caches: true

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Follow the README with the system's bash
        run: |
          brew install openssl@3
          . .ci/programs
          need_maven
          export PATH=/bin:$PATH
          sudo bash -c 'for address in 127.{16..18}.1.{1..100}; do ifconfig lo0 alias $address up; done'
          ./swarm up --detach -f examples/hivemind-cluster.yaml
          ./swarm task submit --wait --input README.md -- head -n 1 README.md
          echo marker >~/marker
          ./swarm task submit --wait --retries 0 --sandbox --input examples/shop - <<END
          ! cat $HOME/marker && mktemp && mktemp -d -t name && python3 -c 'import multiprocessing; multiprocessing.Manager()'
          END
          ./swarm down

  # Each architecture is built on its own machine, so that its images get a class cache.
  images:
    if: github.ref_type == 'tag'
    needs: [test, macos]
    strategy:
      matrix:
        include:
          - {runner: ubuntu-24.04, architecture: amd64}
          - {runner: ubuntu-24.04-arm, architecture: arm64}
    runs-on: ${{ matrix.runner }}
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/publish images ${{ matrix.architecture }}
        env:
          GH_TOKEN: ${{ github.token }}

  release:
    needs: images
    runs-on: ubuntu-24.04
    permissions: {contents: write, packages: write}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/publish release
        env:
          GH_TOKEN: ${{ github.token }}
