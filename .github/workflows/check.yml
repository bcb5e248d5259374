# Checks every push and pull request. If that passes, it publishes the default branch's site, or releases a tag.
# Every night it also runs every test, and for a release it runs the sweeps in full.
name: Check

on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

concurrency:
  # A push doesn't wait for the nightly run.
  group: check-${{ github.ref }}${{ github.event_name == 'schedule' && '-nightly' || '' }}
  # A run on the default branch may be in the middle of publishing.
  cancel-in-progress: ${{ github.ref_name != github.event.repository.default_branch }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The tests install Debian's browsers, fonts and ZooKeeper, which they do only as root.
    container:
      image: node:lts-bookworm
      # Browsers need more shared memory than Docker's 64 MB, and killed servers need a parent that reaps them.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      # The runner's user owns the checkout and $HOME. Git and Firefox refuse to work as root in another user's folder.
      - run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run
      - if: github.event_name == 'schedule'
        run: npm run test:all
      - if: startsWith(github.ref, 'refs/tags/v')
        run: ZOOTROPE_SWEEPS=full npm run test:all
      - if: failure()
        uses: actions/upload-artifact@v7.0.0
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore
          retention-days: 7

  # The oldest Node that the package supports. The nightly run also has some tests on the newest.
  oldest-node:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: node:20.20.2-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - run: npm ci && npm test

  pages:
    needs: [check, oldest-node]
    # Whatever a fork calls its default branch.
    if: github.event_name != 'schedule' && github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    uses: ./.github/workflows/pages.yml
    permissions:
      contents: read
      pages: write
      id-token: write

  release:
    needs: [check, oldest-node]
    if: startsWith(github.ref, 'refs/tags/v')
    uses: ./.github/workflows/release.yml
    permissions:
      contents: write
