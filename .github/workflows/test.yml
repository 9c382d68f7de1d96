# Runs the test suite on Linux, macOS and Windows, and the platform-dependent checks.
# The runners are pinned, because Playwright refuses to install Chromium on a system that it does not know yet.
name: Test
on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  # A new push cancels the pull request's previous run. Other runs, such as a release's, always finish.
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  all:
    name: ${{ matrix.stages }} on ${{ matrix.host.system }} with Node.js ${{ matrix.host.node }}
    strategy:
      fail-fast: false
      matrix:
        host:
          - { system: ubuntu-24.04, node: '26' }
          - { system: macos-15, node: '26' }
          - { system: windows-2025, node: '26' }
        # Together with the build, these are all the stages of `npm run test:all`.
        stages:
          - format types renderer-types lint imports unused unit renderer components
          - simulation
          - package processes
          - pages
    runs-on: ${{ matrix.host.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: '${{ matrix.host.node }}', cache: npm }
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      - run: npm test -- build ${{ matrix.stages }}
        shell: bash

  systems:
    name: Platform checks on ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      - run: npm run build
      - run: npm run campaign -- systems
