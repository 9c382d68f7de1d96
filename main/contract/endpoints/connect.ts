// Endpoints of the Connectors screen and of `highwater connector`.

import * as v from 'valibot';
import type {
  ConfigValidation,
  ConnectOverview,
  ConnectorDetails,
  ConnectorOffset,
  ConnectorPlugin,
} from '../connect-views.ts';

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(1024));
const config = v.record(v.string(), v.string());
const connectorNameInput = v.object({ name });

export const connectEndpointInputs = {
  'connect.list': v.object({}),
  'connect.describe': connectorNameInput,
  'connect.plugins': v.object({}),
  /**
   * Validates a connector config. To validate an edit, pass the connector's name as `existing`. The masked secrets in
   * `config` are then replaced with that connector's stored values.
   */
  'connect.validate': v.object({ config, existing: v.nullable(name) }),
  'connect.create': v.object({ name, config, stopped: v.boolean() }),
  /** Changes only the given keys. Null removes a key. */
  'connect.update': v.object({ name, changes: v.record(v.string(), v.nullable(v.string())) }),
  'connect.pause': connectorNameInput,
  'connect.resume': connectorNameInput,
  'connect.stop': connectorNameInput,
  /**
   * Restarts a connector. `scope` is `all` for the connector and its tasks, `failed` for only those that have failed,
   * or the id of one task.
   */
  'connect.restart': v.object({
    name,
    scope: v.union([v.picklist(['failed', 'all']), v.pipe(v.number(), v.integer(), v.minValue(0))]),
  }),
  'connect.delete': v.object({ name, withOffsets: v.boolean() }),
  'connect.offsets': connectorNameInput,
  'connect.alterOffsets': v.object({
    name,
    offsets: v.pipe(v.array(v.object({ partition: v.string(), offset: v.nullable(v.string()) })), v.minLength(1)),
  }),
  'connect.resetOffsets': connectorNameInput,
} as const;

export type ConnectEndpointOutputs = {
  'connect.list': ConnectOverview;
  'connect.describe': ConnectorDetails;
  'connect.plugins': readonly ConnectorPlugin[];
  'connect.validate': ConfigValidation;
  'connect.create': null;
  'connect.update': null;
  'connect.pause': null;
  'connect.resume': null;
  'connect.stop': null;
  /** The number of connector and task instances that are being restarted, or null if Connect does not report it. */
  'connect.restart': { readonly restarting: number | null };
  'connect.delete': null;
  'connect.offsets': readonly ConnectorOffset[];
  /**
   * Kafka Connect's response message. It indicates whether the offsets must also be changed manually in an external
   * system.
   */
  'connect.alterOffsets': { readonly message: string };
  'connect.resetOffsets': { readonly message: string };
};
