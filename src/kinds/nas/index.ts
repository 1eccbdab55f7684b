import { isA } from '#core/model/element.ts';
import { defineKind } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { claims } from './model/claims.ts';
import { connections } from './model/connections.ts';
import { Export, Filer, NfsServer } from './model/elements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { servingNodes } from './simulation/serving.ts';
import { noStorage, storage } from './simulation/storage.ts';

export const nas = defineKind({
  id: 'nas',
  title: 'NAS',
  version,
  elements: [Export, Filer, NfsServer],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  graphName: 'nas',
  diagram,
  describeState,
  stateOf: (element, context) =>
    isA(NfsServer, element)
      ? { hostIds: servingNodes(element, context).places.map(({ serverId }) => serverId) }
      : undefined,
  managed,
  connections,
  migrations: [],
});

export * from './model/elements.ts';
