# Packages for each platform. What depends on who builds them, build/releasing/package.mjs adds: keys, homepage, where updates are.
appId: io.highwater.app
productName: Highwater
copyright: Copyright 2026 The Highwater authors
directories:
  output: release
  buildResources: build/resources
# What main, preload, page and brokers need, and nothing else. Packages that are bundled into dist are no dependencies.
files:
  - dist/electron/**/*
  - dist/broker/**/*
  - dist/drills/**/*
  - dist/renderer/**/*
  - package.json
  # Bytecode fits the V8 that made it, and Electron's is another one.
  - '!**/*.{map,ts,mts,cts,md,markdown,bytecode}'
# Licences lie beside the archive, where people can read them.
extraResources:
  - LICENSE
  - NOTICE
  - from: dist/THIRD-PARTY-LICENSES.txt
    to: THIRD-PARTY-LICENSES.txt
asar: true
# The native packages are Node-API prebuilds: nothing to compile. Each platform is packaged on that platform.
npmRebuild: false
# Brokers are plain Node processes and read no archive: their bundle, the packages it loads, and package.json, which
# says that their .js is ESM. The drill files lie beside them.
asarUnpack:
  - dist/broker/**
  - dist/drills/**
  - package.json
  - node_modules/@node-rs/**
  - node_modules/lz4-napi/**
  - node_modules/lz4-wasm-nodejs/**
  - node_modules/re2js/**
  - node_modules/@antoniomuso/**
  - node_modules/@bokuweb/**
electronFuses:
  # On: brokers run in Electron's own executable as plain Node (ELECTRON_RUN_AS_NODE), so that SIGKILL, SIGSTOP and
  # SIGTERM reach them as real processes. utilityProcess takes no signals. The price: whoever may start programs as
  # this user may run scripts in this executable; the two fuses below keep the environment from doing so by itself.
  runAsNode: true
  # Off: the environment and the command line of the app must not bring in code or a debugger.
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  # The app's code comes from the archive, and the archive is the one that was built.
  onlyLoadAppFromAsar: true
  enableEmbeddedAsarIntegrityValidation: true
  enableCookieEncryption: true
  # The page is app://highwater/; file:// gets no more than a web page's rights.
  grantFileProtocolExtraPrivileges: false
  # No snapshot of its own for the main process.
  loadBrowserProcessSpecificV8Snapshot: false
protocols:
  - name: Highwater cluster
    schemes: [highwater]
# Names without blanks, the same in a release as on the disk.
artifactName: ${productName}-${version}-${os}-${arch}.${ext}
publish: null
# By it desktops know which icon the windows belong to.
extraMetadata:
  desktopName: highwater.desktop
linux:
  target: [AppImage, deb]
  syncDesktopName: true
  category: Development
  synopsis: A Kafka-compatible cluster that you can watch fail and recover
  maintainer: The Highwater authors
mac:
  # Updates want the archive.
  target: [dmg, zip]
  category: public.app-category.developer-tools
  # The Finder offers the app for drill files, and goes on opening them with what its person chose.
  fileAssociations:
    - { ext: [yaml, yml], name: Drill, role: Editor, rank: Alternate }
win:
  target: [nsis]
nsis:
  # An uninstall leaves clusters and settings: what goes is chosen in the app.
  deleteAppDataOnUninstall: false
