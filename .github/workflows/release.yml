# Turns a tag like v0.2.0 into a draft release with the installers and executables for all systems, their checksums, and
# the version's section of the changelog. Installed apps find the update once a maintainer publishes the draft. The
# installers are signed only if the secrets below are set.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read

jobs:
  notes:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - run: node build/releasing/release-notes.mjs "$GITHUB_REF_NAME" > notes.md
      - uses: actions/upload-artifact@v6
        with: { name: notes, path: notes.md, if-no-files-found: error }

  test:
    needs: notes
    uses: ./.github/workflows/test.yml

  sweeps:
    needs: notes
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm run build
      - run: npm run campaign -- sweeps

  desktop:
    needs: notes
    uses: ./.github/workflows/desktop.yml

  binary:
    needs: notes
    uses: ./.github/workflows/binary.yml

  build:
    name: Packages for ${{ matrix.name }}
    needs: binary
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux, system: ubuntu-24.04, options: --linux --x64 }
          - { name: mac, system: macos-15, options: --mac --arm64 --x64 }
          - { name: windows, system: windows-2025, options: --win --x64 }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, cache: npm }
      - run: npm ci
      # The app carries the single executable of its system and processor as its command line tool.
      - uses: actions/download-artifact@v7
        with: { pattern: packages-binary-*, path: release/executables, merge-multiple: true }
      - name: Restore the permissions that artifacts lose
        shell: bash
        run: chmod +x release/executables/*
      - name: npm run package
        shell: bash
        run: npm run package -- ${{ matrix.options }}
        env:
          HIGHWATER_EXECUTABLES: release/executables
          # macOS: a "Developer ID Application" certificate, and credentials for notarization.
          CSC_LINK: ${{ matrix.name == 'mac' && secrets.MAC_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ matrix.name == 'mac' && secrets.MAC_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
          # Windows: a code signing certificate.
          WIN_CSC_LINK: ${{ secrets.WINDOWS_CERTIFICATE }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WINDOWS_CERTIFICATE_PASSWORD }}
      - name: Add the playable page
        if: matrix.name == 'linux'
        run: cp dist/highwater-drills.html release/
      - uses: actions/upload-artifact@v6
        with:
          name: packages-${{ matrix.name }}
          if-no-files-found: error
          path: |
            release/*.dmg
            release/*.zip
            release/*.exe
            release/*.AppImage
            release/*.deb
            release/*.blockmap
            release/latest*.yml
            release/highwater-drills.html

  release:
    needs: [notes, test, sweeps, desktop, binary, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with: { name: notes }
      - uses: actions/download-artifact@v7
        with: { pattern: packages-*, path: packages, merge-multiple: true }
      - name: Checksums
        working-directory: packages
        run: sha256sum -- * > SHA256SUMS
      - name: Create the draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Highwater ${GITHUB_REF_NAME#v}" --notes-file notes.md packages/*
