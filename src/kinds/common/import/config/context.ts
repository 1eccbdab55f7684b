import type { NewId } from '#core/edits/edit.ts';
import { type TargetOs } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { ConfigDocument } from '#import/config/formats.ts';
import { createConfigDraft, type ConfigDraft } from '#import/config/configDraft.ts';
import { createDevices, type Devices } from './devices.ts';
import { assignHosts, type Documents } from '#import/config/documents.ts';
import { createHosts, type Hosts } from './hosts.ts';
import { createNetworks, type Networks } from './networks.ts';
import { readTargetOs } from '#import/config/readTargetOs.ts';
import { createStorage, type Storage } from './storageProviders.ts';

/** The placeholder if no file names the OS. It needs no workaround that a plan would install on a host of another system. */
const UNKNOWN_TARGET_OS: TargetOs = 'debian-12';

/** State shared by all import steps, so that different files contribute to the same elements. */
export interface ImportContext {
  readonly draft: ConfigDraft;
  readonly documents: Documents;
  readonly hosts: Hosts;
  readonly networks: Networks;
  readonly devices: Devices;
  readonly storage: Storage;
  /** The clusters that have been imported. */
  readonly managers: ElementBase[];
  /** The OS that the files identify, or else the default target OS. */
  readonly targetOs: TargetOs;
  readonly isTargetOsKnown: boolean;
}

export function createContext(
  parsed: readonly ConfigDocument[],
  newId: NewId,
  chosenOs: TargetOs | undefined,
): ImportContext {
  const draft = createConfigDraft(newId);
  const documents = assignHosts(parsed);
  const hosts = createHosts(draft, documents);
  const targetOs = chosenOs ?? readTargetOs(documents, draft.report);
  return {
    targetOs: targetOs ?? UNKNOWN_TARGET_OS,
    isTargetOsKnown: targetOs !== undefined,
    draft,
    documents,
    hosts,
    networks: createNetworks(draft, documents, hosts),
    devices: createDevices(draft, documents, hosts),
    storage: createStorage(),
    managers: [],
  };
}
