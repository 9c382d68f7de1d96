# The desktop packages for each platform. build/releasing/package.mjs adds the settings that depend on the build
# environment: signing, the homepage and the update source.
appId: io.highwater.app
productName: Highwater
copyright: Copyright 2026 The Highwater authors
directories:
  output: release
  buildResources: build/resources
# Only what the main process, the preload script, the page, the brokers and the command line tool need. Packages that are bundled into dist/
# are devDependencies, so they are not copied again.
files:
  - dist/electron/**/*
  # The command that version 0.6 installed runs these files.
  - dist/cli/**/*
  - dist/broker/**/*
  - dist/drills/**/*
  - dist/renderer/**/*
  - package.json
  # Bytecode works only with the V8 that generated it, and Electron has a different V8.
  - '!**/*.{map,ts,mts,cts,md,markdown,bytecode}'
# The licenses and the manual stay outside the asar archive, where users can read them.
extraResources:
  - README.md
  - docs
  - LICENSE
  - NOTICE
  - from: dist/THIRD-PARTY-LICENSES.txt
    to: THIRD-PARTY-LICENSES.txt
asar: true
# The native packages are Node-API prebuilds, so nothing is compiled. Each platform is packaged on that platform.
npmRebuild: false
# Brokers run as plain Node processes from files outside the asar archive. Unpack their bundle, the packages that it loads,
# and package.json, which marks their .js launcher as ESM. The drill files are unpacked next to them.
asarUnpack:
  - dist/broker/**
  - dist/drills/**
  - package.json
  - node_modules/@node-rs/**
  - node_modules/lz4-napi/**
  - node_modules/lz4-wasm-nodejs/**
  - node_modules/re2js/**
  - node_modules/@antoniomuso/**
electronFuses:
  # Brokers run in Electron's executable as plain Node (ELECTRON_RUN_AS_NODE), so that they are real processes that
  # receive SIGKILL, SIGSTOP and SIGTERM. A utilityProcess takes no signals. The cost is that any program running as
  # this user can run scripts with this executable.
  runAsNode: true
  # The app's environment and command line must not be able to inject code or attach a debugger.
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  # Load code only from the archive, and verify that the archive has not been modified.
  onlyLoadAppFromAsar: true
  enableEmbeddedAsarIntegrityValidation: true
  # The app has no cookies. With encryption, an unsigned macOS build would ask for the keychain after each update.
  enableCookieEncryption: false
  # The page is served from app://highwater/, so file:// needs no extra privileges.
  grantFileProtocolExtraPrivileges: false
  # The main process has no V8 snapshot of its own.
  loadBrowserProcessSpecificV8Snapshot: false
protocols:
  - name: Highwater cluster
    schemes: [highwater]
# File names have no spaces, so that they stay the same when they are uploaded to a release.
artifactName: ${productName}-${version}-${os}-${arch}.${ext}
publish: null
# Linux desktops use this name to match the app's windows to its icon.
extraMetadata:
  desktopName: highwater.desktop
# This AppImage runtime is linked statically. The default one needs libfuse2, which current Ubuntu and Fedora lack.
toolsets:
  appimage: 1.0.3
linux:
  target: [AppImage, deb]
  # On each platform, Install Command Line Tool copies this single executable.
  extraResources:
    - from: ${env.HIGHWATER_EXECUTABLES}/highwater-linux-${arch}
      to: command/highwater
  syncDesktopName: true
  category: Development
  synopsis: A Kafka-compatible cluster that you can watch fail and recover
  maintainer: The Highwater authors
deb:
  # The executable of the command needs libatomic. Setting `depends` would replace Electron's own dependencies.
  fpm: [--depends, libatomic1]
mac:
  # The updater needs the zip archive.
  target: [dmg, zip]
  extraResources:
    - from: ${env.HIGHWATER_EXECUTABLES}/highwater-darwin-${arch}
      to: command/highwater
  category: public.app-category.developer-tools
  # Since macOS 15, an app without this text may be denied the local network without a prompt.
  extendInfo:
    NSLocalNetworkUsageDescription: Highwater connects to the Kafka clusters that you add on your local network.
    NSDocumentsFolderUsageDescription: Highwater checks the files of the programs that connect to it, to show them by name.
    NSDesktopFolderUsageDescription: Highwater checks the files of the programs that connect to it, to show them by name.
    NSDownloadsFolderUsageDescription: Highwater checks the files of the programs that connect to it, to show them by name.
  # The Finder offers the app for drill files, without replacing the user's default app for YAML.
  fileAssociations:
    - { ext: [yaml, yml], name: Drill, role: Editor, rank: Alternate }
win:
  target: [nsis]
  # This must name a directory, because electron-builder does not sign a resource that is a single file.
  extraResources:
    - from: ${env.HIGHWATER_EXECUTABLES}/command-win32-${arch}
      to: command
nsis:
  # Uninstalling keeps clusters and settings. Users delete those in the app.
  deleteAppDataOnUninstall: false
