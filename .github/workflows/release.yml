# Builds and publishes a tag. CONTRIBUTING.md has the owner's steps.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+', 'v[0-9]+.[0-9]+.[0-9]+-rc[0-9]+']

permissions:
  contents: read

env:
  VERSION: ${{ github.ref_name }}
  IMAGE_REPOSITORY: ${{ vars.IMAGE_REPOSITORY }}

jobs:
  # This job runs the dependencies' code, so it gets no secrets and cannot write.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
          cache: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          check-latest: true
      - uses: mamba-org/setup-micromamba@v2

      - run: tools/scripts/release-notes.sh "$VERSION" >notes.md
      - run: make dist MACOS_ARCHS='amd64 arm64'
      - run: make connectors
      - run: make release-files

      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: |
            notes.md
            dist/release
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
        working-directory: dist/release

      - name: Push the image
        if: env.IMAGE_REPOSITORY != ''
        env:
          REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
          REGISTRY_TOKEN: ${{ secrets.REGISTRY_TOKEN }}
        run: |
          skopeo login --username "$REGISTRY_USER" --password-stdin "${IMAGE_REPOSITORY%%/*}" <<<"$REGISTRY_TOKEN"
          skopeo copy --all "oci-archive:dist/release/scrip-$VERSION-image.tar" "docker://$IMAGE_REPOSITORY:$VERSION"

      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          IS_CANDIDATE: ${{ contains(github.ref_name, '-rc') }}
        run: gh release create "$VERSION" --verify-tag --prerelease="$IS_CANDIDATE" --notes-file notes.md dist/release/*
