# A tag like v0.2.0 becomes a draft of a release: installers and executables of all systems, checksums, what the changelog says.
# The owner publishes it; from then on installed apps find it. Without the secrets below nothing is signed.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  notes:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - run: node build/releasing/release-notes.mjs "$GITHUB_REF_NAME" > notes.md
      - uses: actions/upload-artifact@v4
        with: { name: notes, path: notes.md, if-no-files-found: error }

  test:
    needs: notes
    uses: ./.github/workflows/test.yml

  build:
    name: Packages for ${{ matrix.name }}
    needs: notes
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux, system: ubuntu-latest, options: --linux --x64 }
          - { name: mac, system: macos-latest, options: --mac --arm64 --x64 }
          - { name: windows, system: windows-latest, options: --win --x64 }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 22, cache: npm }
      - run: npm ci
      - run: npm run binary
      - name: npm run package
        shell: bash
        run: npm run package -- ${{ matrix.options }}
        env:
          # Apple: a "Developer ID Application" certificate, and a login for its notary.
          CSC_LINK: ${{ matrix.name == 'mac' && secrets.MAC_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ matrix.name == 'mac' && secrets.MAC_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
          # Windows: a code signing certificate.
          WIN_CSC_LINK: ${{ secrets.WINDOWS_CERTIFICATE }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WINDOWS_CERTIFICATE_PASSWORD }}
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.name }}
          if-no-files-found: error
          path: |
            release/highwater-*
            release/*.dmg
            release/*.zip
            release/*.exe
            release/*.AppImage
            release/*.deb
            release/*.blockmap
            release/latest*.yml

  release:
    needs: [notes, test, build]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with: { name: notes }
      - uses: actions/download-artifact@v5
        with: { pattern: packages-*, path: packages, merge-multiple: true }
      - name: Checksums
        working-directory: packages
        run: sha256sum -- * > SHA256SUMS
      - name: Draft of the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Highwater ${GITHUB_REF_NAME#v}" --notes-file notes.md packages/*
