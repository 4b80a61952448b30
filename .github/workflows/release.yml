# Makes the release of the version in package.json, with both packages: by hand, and whenever a tag such as v0.6.0 is pushed.
# docs/install.md says how to install them from there.
name: Release the package

on:
  workflow_dispatch:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency:
  group: release

jobs:
  version:
    runs-on: ubuntu-latest
    outputs:
      tag: ${{ steps.version.outputs.tag }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - name: The tag fits the version and this commit, and has no release yet
        id: version
        run: |
          refuse() { echo "::error::$1"; exit 1; }
          tag="v$(node -p 'require("./package.json").version')"
          if [ "$GITHUB_REF_TYPE" = tag ] && [ "$GITHUB_REF_NAME" != "$tag" ]; then
            refuse "The tag is $GITHUB_REF_NAME, but package.json says $tag: delete the tag, and tag a commit with that version."
          fi
          if tagged=$(git rev-parse --quiet --verify "refs/tags/$tag^{commit}") && [ "$tagged" != "$(git rev-parse HEAD)" ]; then
            refuse "$tag is another commit: run this workflow on that tag, or raise the version in package.json."
          fi
          if gh release view "$tag" >/dev/null 2>&1; then
            refuse "$tag has a release, and its files must not change: raise the version in package.json."
          fi
          echo "tag=$tag" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  check:
    needs: version
    uses: ./.github/workflows/check.yml

  nightly:
    needs: version
    uses: ./.github/workflows/nightly.yml

  release:
    needs: [version, check, nightly]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm pack && mv "paxoslab-${TAG#v}.tgz" paxoslab.tgz
        env:
          TAG: ${{ needs.version.outputs.tag }}
      - run: npm pack ./packages/kernel && mv paxoslab-kernel-*.tgz paxoslab-kernel.tgz
      - name: Publish
        # One command: it fills a draft and then publishes it. An immutable release takes no file afterwards.
        # The target is the branch, since GitHub may refuse this token a release of a bare commit.
        run: |
          where=(--verify-tag)
          if [ "$GITHUB_REF_TYPE" = branch ]; then
            if [ "$(git ls-remote origin "$GITHUB_REF" | cut -f1)" != "$GITHUB_SHA" ]; then
              echo "::error::$GITHUB_REF_NAME has changed since it was checked: run this workflow again."
              exit 1
            fi
            where=(--target "$GITHUB_REF_NAME")
          fi
          gh release create "$TAG" paxoslab.tgz paxoslab-kernel.tgz "${where[@]}" --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ needs.version.outputs.tag }}
