# Tests the desktop app on real Electron, on Linux, macOS and Windows. It runs the Electron specs on the checkout, then
# builds the installer, installs it, and starts the installed app.
name: Desktop
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: desktop-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  desktop:
    name: Desktop app on ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: ubuntu-24.04, installer: --linux deb AppImage, electron-args: --disable-gpu }
          # The real keychain would ask for a password.
          - { system: macos-15, installer: --mac dmg, electron-args: --use-mock-keychain }
          # Windows cannot send a process a signal that it can handle, so tests tagged @signals do not apply there.
          - { system: windows-2025, installer: --win nsis, spec-filter: --grep-invert=@signals }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    env:
      ELECTRON_ARGS: ${{ matrix.electron-args }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: node node_modules/electron/install.js
      - run: npm run build

      - name: Start a display and enable Chromium's sandbox
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends xvfb openbox x11-utils
          sudo chown root node_modules/electron/dist/chrome-sandbox
          sudo chmod 4755 node_modules/electron/dist/chrome-sandbox
          export DISPLAY=:99
          echo "DISPLAY=$DISPLAY" >> "$GITHUB_ENV"
          Xvfb "$DISPLAY" -screen 0 1920x1080x24 > /dev/null 2>&1 &
          timeout 30 sh -c 'until xdpyinfo > /dev/null 2>&1; do sleep 0.2; done'
          openbox > /dev/null 2>&1 &
      - name: Make the display large enough for the window specs
        if: runner.os == 'Windows'
        shell: powershell
        run: Set-DisplayResolution -Width 1920 -Height 1080 -Force

      - name: Run the Electron specs
        run: npx playwright test --project=electron electron.spec.ts electron-windows.spec.ts ${{ matrix.spec-filter }}

      - name: Build the installer
        id: installer
        if: ${{ !cancelled() }}
        run: npm run package -- --built ${{ matrix.installer }}
        env:
          # electron-builder otherwise skips even the ad-hoc signature in a pull request, and macOS would not start the app.
          CSC_FOR_PULL_REQUEST: 'true'
      - name: Install the Debian package
        if: ${{ !cancelled() && steps.installer.outcome == 'success' && runner.os == 'Linux' }}
        run: |
          sudo apt-get install -y ./release/*.deb
          echo "HIGHWATER_INSTALLED_APP=/opt/Highwater/highwater" >> "$GITHUB_ENV"
          echo "HIGHWATER_TESTED_COMMAND=/opt/Highwater/resources/command/highwater" >> "$GITHUB_ENV"
      - name: Install from the disk image
        if: ${{ !cancelled() && steps.installer.outcome == 'success' && runner.os == 'macOS' }}
        run: |
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/image" release/*.dmg
          ditto "$RUNNER_TEMP/image/Highwater.app" /Applications/Highwater.app
          hdiutil detach "$RUNNER_TEMP/image"
          echo "HIGHWATER_INSTALLED_APP=/Applications/Highwater.app/Contents/MacOS/Highwater" >> "$GITHUB_ENV"
          echo "HIGHWATER_TESTED_COMMAND=/Applications/Highwater.app/Contents/Resources/command/highwater" >> "$GITHUB_ENV"
      - name: Run the Windows installer
        if: ${{ !cancelled() && steps.installer.outcome == 'success' && runner.os == 'Windows' }}
        shell: pwsh
        run: |
          $folder = Join-Path $env:RUNNER_TEMP 'Highwater'
          $setup = Start-Process (Get-Item release/Highwater-*-win-*.exe).FullName -ArgumentList '/S', "/D=$folder" -Wait -PassThru
          if ($setup.ExitCode -ne 0) { throw "The installer exited with code $($setup.ExitCode)" }
          "HIGHWATER_INSTALLED_APP=$folder\Highwater.exe" >> $env:GITHUB_ENV
          "HIGHWATER_TESTED_COMMAND=$folder\resources\command\highwater.exe" >> $env:GITHUB_ENV
      - name: Start the installed app
        if: ${{ !cancelled() && env.HIGHWATER_INSTALLED_APP != '' }}
        run: npx playwright test --project=electron electron-installed.spec.ts --output=test-results/installed
      - name: Run the tests of highwater run on the installed app's command
        if: ${{ !cancelled() && env.HIGHWATER_TESTED_COMMAND != '' }}
        run: npx vitest run --project processes tests/processes/terminal/run.test.ts
      - name: Start the AppImage without libfuse2
        if: ${{ !cancelled() && steps.installer.outcome == 'success' && runner.os == 'Linux' }}
        run: |
          sudo apt-get remove -y libfuse2t64
          # An AppImage has no setuid helper, so Chromium's sandbox needs user namespaces.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          HIGHWATER_INSTALLED_APP=$(realpath release/*.AppImage) npx playwright test --project=electron electron-installed.spec.ts --output=test-results/appimage

      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: desktop-results-${{ matrix.system }}
          path: test-results
