name: Check

on:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests install Debian's browsers, fonts and ZooKeeper, which they do only as root.
    container:
      image: node:20.20.2-bookworm
      # Browsers need more shared memory than Docker's 64 MB, and killed servers need a parent that reaps them.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      # The runner's user owns the checkout and $HOME. Git and Firefox refuse to work as root in another user's folder.
      - run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7.0.0
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore
          retention-days: 7

  # tryCalls stands in for parts of Node, so it is also compared with the newest.
  newest-node:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    container: node:current-bookworm
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - run: npm ci
      - run: npx vitest run core/node/calls core/node/machines/http e2e/calls
