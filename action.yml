# Starts a cluster for the following steps of a GitHub workflow. With Highwater checked out in the folder `highwater`,
# write `uses: ./highwater` after a step that sets up Node.js 26.
name: Highwater
description: Starts a Kafka-compatible cluster of real broker processes
inputs:
  file:
    description: A project file (highwater.yaml), relative to the workspace
    default: ''
  options:
    description: Options of `highwater up`, such as `--brokers 1 --topic orders:3`; quote values that contain spaces
    default: ''
outputs:
  bootstrap:
    description: Addresses for Kafka clients; also in the environment as KAFKA_BOOTSTRAP_SERVERS
    value: ${{ steps.start.outputs.bootstrap }}
  schema-registry-url:
    description: Address of the schema registry, or empty if there is none
    value: ${{ steps.start.outputs.schema-registry-url }}
  json:
    description: The JSON line that `highwater up --json` prints
    value: ${{ steps.start.outputs.json }}
runs:
  using: composite
  steps:
    - id: start
      shell: bash
      env:
        HIGHWATER_FILE: ${{ inputs.file }}
        HIGHWATER_OPTIONS: ${{ inputs.options }}
      run: node "$GITHUB_ACTION_PATH/build/action/action.mjs"
