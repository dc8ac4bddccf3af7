name: Full

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: .ci/full --list | jq -Rnr '"parts=\([inputs])"' >>"$GITHUB_OUTPUT"

  # These jobs save no caches, because the programs of all parts together would displace those of .ci/run.
  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    uses: ./.github/workflows/script.yaml
    with:
      name: ${{ matrix.part }}
      command: .ci/full ${{ matrix.part }}
      # GitHub ends a job after 6 hours.
      minutes: 350
      history: ${{ matrix.part == 'upgrade' }}
