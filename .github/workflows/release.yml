# Attaches the built package to the release of a tag such as v0.2.0, so that users can install it without building it.
name: Release

# Called by check.yml, once the checks have passed.
on: workflow_call

permissions:
  contents: read

jobs:
  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5.0.0
        with:
          node-version: lts/*
      - name: Check that the tag names the package's version
        run: |
          expected="v$(node -p "require('./package.json').version")"
          [ "$GITHUB_REF_NAME" = "$expected" ] || { echo "The tag is $GITHUB_REF_NAME, but package.json has $expected"; exit 1; }
      - run: npm ci
      - run: npm pack
      - uses: actions/upload-artifact@v7.0.0
        with:
          name: package
          path: zootrope-*.tgz
          if-no-files-found: error

  # A job of its own, so that no dependency runs with the right to write.
  attach:
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7.0.0
        with:
          name: package
      # The release exists already if the tag was made on GitHub's page for a new release.
      - run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" zootrope-*.tgz --clobber
          else
            gh release create "$GITHUB_REF_NAME" zootrope-*.tgz --verify-tag --generate-notes
          fi
