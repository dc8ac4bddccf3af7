# Sets up a machine and runs a script of .ci on it. The other workflows call this one.
name: Script

on:
  workflow_call:
    inputs:
      name:
        description: The name of the job and of its test reports.
        type: string
        required: true
      command:
        description: The script and its arguments, separated by spaces.
        type: string
        required: true
      minutes:
        description: The time limit of the job.
        type: number
        required: true
      history:
        description: Whether the script needs earlier commits.
        type: boolean
        default: false
      save-caches:
        description: Whether the job saves its programs and Maven artifacts for later jobs.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  script:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The depth 0 means all commits.
          fetch-depth: ${{ inputs.history && '0' || '1' }}
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - id: programs
        uses: actions/cache/restore@v6
        with:
          path: ~/.cache/swarm-*
          key: programs-${{ hashFiles('.ci/programs', '.python-version', 'qa/kube/**') }}
          restore-keys: programs-
      - id: maven
        uses: actions/cache/restore@v6
        with:
          path: ~/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the script as root, which the cluster with real pods needs
        env:
          COMMAND: ${{ inputs.command }}
        run: |
          trap 'sudo chown -R "$USER" ~/.cache ~/.m2 .' EXIT
          mkdir -p ~/.cache ~/.m2
          read -ra words <<<"$COMMAND"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "XDG_CACHE_HOME=$HOME/.cache" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" "${words[@]}"
      - uses: actions/cache/save@v6
        if: inputs.save-caches && steps.programs.outputs.cache-hit != 'true'
        with:
          path: ~/.cache/swarm-*
          key: ${{ steps.programs.outputs.cache-primary-key }}
      - uses: actions/cache/save@v6
        if: inputs.save-caches && steps.maven.outputs.cache-hit != 'true'
        with:
          path: ~/.m2/repository
          key: ${{ steps.maven.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-${{ inputs.name }}
          path: "**/target/*-reports/"
