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
    runs-on: ubuntu-24.04
    # The budget of .ci/run, and the first build of its programs.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: ~/.cache/swarm-*
          key: programs-${{ hashFiles('.ci/programs', 'qa/kube/**') }}
          restore-keys: programs-
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run .ci/run as root, which the cluster with real pods needs
        run: |
          trap 'sudo chown -R "$USER" ~/.cache ~/.m2 .' EXIT
          mkdir -p ~/.cache ~/.m2
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "XDG_CACHE_HOME=$HOME/.cache" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports/"

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Follow the README with the system's bash
        run: |
          brew install openssl@3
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
      - uses: actions/checkout@v5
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
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/publish release
        env:
          GH_TOKEN: ${{ github.token }}
