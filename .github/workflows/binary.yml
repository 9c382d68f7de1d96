# Builds the single executable for every system, and runs a drill with it. Every installer of a release needs these
# files, and Node.js does not support them on Intel Macs, so they are also built on main, where a failure shows early.
name: Single executables
on:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read

jobs:
  # The executable embeds the Node.js that builds it, so each processor type needs its own runner.
  binary:
    name: Single executable for ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: linux-x64, system: ubuntu-24.04 }
          - { name: darwin-arm64, system: macos-15 }
          - { name: darwin-x64, system: macos-15-intel }
          - { name: win32-x64, system: windows-2025, extension: .exe }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm run binary
      - name: Run a drill with the executable
        shell: bash
        run: |
          release/highwater-${{ matrix.name }}${{ matrix.extension }} drill run leader-crash --junit drill.xml
          grep -q '<testcase' drill.xml
      - uses: actions/upload-artifact@v6
        with:
          name: packages-binary-${{ matrix.name }}
          if-no-files-found: error
          path: release/highwater-*
