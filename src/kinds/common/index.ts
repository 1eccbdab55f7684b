import { defineKind } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { connections } from './generate/connections.ts';
import { claims } from './model/claims.ts';
import {
  Standby,
  Subnet,
  Address,
  Arrow,
  Box,
  Disk,
  FailureDomain,
  Filesystem,
  Frame,
  Mount,
  Network,
  Server,
  Service,
  Site,
  Tier,
} from './model/elements/index.ts';
import { FloatingAddress } from './model/services/floatingAddresses.ts';
import { placeholderCandidates } from './model/placeholderCandidates.ts';
import { unlistedElements } from './model/unlistedElements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { findCaveats } from './simulation/findCaveats.ts';
import { simulation } from './simulation/index.ts';
import { stateOf } from './simulation/stateOf.ts';
import { managed } from './simulation/managed.ts';
import { noStorage, storage } from './simulation/storage.ts';
import { standbyPairs } from './model/services/standbys.ts';

export const common = defineKind({
  id: 'common',
  title: 'Locations, servers, disks, services',
  version,
  elements: [
    Address,
    Disk,
    FailureDomain,
    Filesystem,
    FloatingAddress,
    Mount,
    Network,
    Server,
    Service,
    Site,
    Tier,
    Box,
    Frame,
    Arrow,
    Subnet,
    Standby,
  ],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  diagram,
  coloredTypes: [Network],
  describeState,
  stateOf,
  caveats: findCaveats,
  placeholderCandidates,
  managed,
  unlistedElements,
  unsimulatedMistakes: ['common/copies-differ', 'common/file-omits-own-host', 'common/host-name-differs'],
  connections,
  standbys: standbyPairs,
  migrations: [],
});

export * from './model/elements/index.ts';
export { raidDisksField, raidField, writeCacheField } from './model/elements/raidFields.ts';
export { failedWith } from './simulation/failedWith.ts';
export {
  siteOf,
  domainsToSurvive,
  placeOf,
  locationsOf,
  sharedFailures,
  nonRedundantDomains,
  type SharedFailure,
} from './model/servers/failureDomains.ts';
export { STACK_NAMES, supportStatusOf } from './model/system/lifeCycle.ts';
export { isKernelName } from './model/values/isKernelName.ts';
export { ANY_CLIENT, areDisjoint, canBeIsolated, isSeparated, isWithin } from './model/servers/isSeparated.ts';
export { isConnected, isOnNetwork, wiringOf, type ConnectivityState } from './model/servers/isConnected.ts';
export { hasLink, isLinked } from './model/servers/isLinked.ts';
export { isOwned, procurementField } from './model/elements/procurement.ts';
export { formatSpeed } from './model/values/formatSpeed.ts';
export { formatBytes } from './model/values/formatBytes.ts';
export { pathInside } from './model/values/pathInside.ts';
export { movedPath } from './model/storage/movedPath.ts';
export { movedMounts } from './edits/storage/movedMounts.ts';
export { isClusterFilesystem, O2CB_DEAD_SECONDS, usesDlm, usesO2cb } from './model/elements/filesystem.ts';
export { servicesIn, servicesOn } from './model/services/servicesOn.ts';
export { inodeShareOptions } from './model/storage/inodeShareOptions.ts';
export {
  dataMountOf,
  candidateServersOf,
  inServerOrder,
  isBelow,
  isClusterMount,
  isFloating,
  mountContaining,
  mountsOfService,
} from './model/storage/dataMount.ts';
export { hasStorage } from './simulation/standby.ts';
export { activeHosts, currentHost } from './simulation/currentHost.ts';
export { isExternal, isExternalAtBoot, sourceOffer } from './simulation/externalStorage.ts';
export { frameMembers } from './diagram/frameMembers.ts';
export {
  arrowOn,
  standbyRowOn,
  cardAddress,
  floatingRows,
  isLayerShown,
  mayName,
  sizeDetail,
} from './diagram/parts.ts';
export { mountingServers } from './model/storage/mountingServers.ts';
export { removeOptions } from './edits/removeOptions.ts';
export { mountsOf, mountsOn } from './model/storage/mountsOf.ts';
export { FloatingAddress, floatingAddressesOf } from './model/services/floatingAddresses.ts';
export { drawnFailover } from './import/drawnFailover.ts';
export { isConfigured } from './model/services/configuredServices.ts';
export {
  describeAssumedFailovers,
  failoverLabels,
  leaveToOtherSoftware,
  otherSoftwareOf,
} from './model/services/otherFailover.ts';
export { placeByOtherSoftware } from './simulation/placeByOtherSoftware.ts';
export { clientAddressesOn, hostOfAddress } from './simulation/serviceEndpoints.ts';
export { requireMonitoredLink } from './simulation/manageLinkMonitors.ts';
export {
  clonedServiceNeeds,
  groupOf,
  groupServices,
  idPart,
  possibleServersOf,
  type ServiceGroup,
} from './model/services/serviceGroups.ts';
export { DLM_ID, GROUP_RANK, pacemakerIdSuffix } from './model/services/managedIds.ts';
export { bindResource, dataBinds } from './model/services/dataBinds.ts';
export { dataOwner } from './model/services/serviceData.ts';
export { presetOf, SERVICE_ROLES } from './model/presets/servicePresets.ts';
export { isDeviceMapperName } from './model/values/isDeviceMapperName.ts';
export { uniqueNames } from './model/values/uniqueNames.ts';
export { activationNeeds, manageVolumeGroup, offerThroughGroup } from './simulation/manageVolumeGroup.ts';
export { logicalDeviceOf, logicalVolumePath, logicalVolumesOn } from './model/storage/logicalVolumes.ts';
export { isIscsiTarget, ISCSI_PORT, logicalUnitsOf, lunsOf } from './model/services/iscsiTarget.ts';
export { matchRawVolumes, withKeptDefaults } from './model/storage/matchRawVolumes.ts';
export { rawStorageOf, rawUsersOf, storageUsersOf } from './model/storage/rawVolumes.ts';
export { dlmUsers, volumeGroupOn, volumeGroupUse } from './model/storage/volumeGroups.ts';
export {
  groupGuards,
  hasDevicesFile,
  joinVolumeGroupScript,
  createVolumeGroupScript,
  newVolumeGroup,
  prepareScriptHeader,
  type PreparedDevice,
} from './generate/config/groupScripts.ts';
export { actionOf, MAX_TARGETS } from './edits/actions.ts';
export {
  addDisk,
  findOrAddMatchingDisk,
  fittingDisk,
  freeDataDisks,
  nameWithServer,
  whyDiskIsTaken,
  whyNotMountable,
} from './edits/storage/disks.ts';
export { formatActions } from './edits/storage/formatActions.ts';
export {
  addMount,
  addSharedMount,
  ensureFilesystem,
  removeMountStandby,
  addMountStandby,
  setPreferredServer,
} from './edits/storage/mounts.ts';
export {
  addressParts,
  COLUMN_RANK,
  hostNameCell,
  hostRow,
  HOST_NAME_COLUMN,
  numberedColumn,
  FENCE_COLUMN,
  HOST_OR_ADDRESS,
} from './edits/hostTable/hostTableParts.ts';
export {
  addNetwork,
  openNetworks,
  realNetworks,
  sharedNetworks,
  assignAddress,
  hasAddress,
  isDefaultAddress,
  isDefaultSubnet,
  joinNetwork,
  nextFreeAddress,
  nextFreeHostName,
} from './edits/networks/networks.ts';
export { putInOwnSite } from './edits/servers/failureDomains.ts';
export { offerAddresses } from './edits/networks/offerAddresses.ts';
export {
  addServer,
  addServerAmong,
  continueHostNames,
  createServerAdder,
  hostNamePattern,
} from './edits/servers/servers.ts';
export { retryAtBoot, retryTemplate, startAtBoot } from './generate/config/bootRetries.ts';
export { staleLocksOf } from './model/services/staleLocks.ts';
export { RETRY_SECONDS } from './model/services/staleLocks.ts';
export { FILESYSTEM_ERROR } from './generate/runbook/library/index.ts';
export { canonicalAddress } from './generate/config/canonicalAddress.ts';
export { FSTAB_ORDER, fstabLine, isMountedAtBoot } from './generate/config/fstabLines.ts';
export { isLogicalVolumePath, LVM_FILE, lvmFilter, rejectDevice } from './generate/config/lvmLocalConf.ts';
export { rebuildInitramfs } from './generate/runbook/servers/rebuildInitramfs.ts';
export { HOSTS_ORDER, hostsLines, LOOPBACK_LINES } from './generate/config/hostsLines.ts';
export {
  importNetwork,
  importServer,
  isDrawnAsOsDisk,
  isOsDisk,
  reportAssumptions,
  IMPORT_HIDDEN_LAYERS,
  type ImportedServer,
} from './import/importServers.ts';
export { roleNamed } from './import/roleNamed.ts';
export { dataPlaces } from './generate/runbook/serviceData/dataPlaces.ts';
export { filesystemStateKey, formatStep, mkfsLine } from './generate/runbook/storage/formatStep.ts';
export { isEnabledCheck } from './generate/runbook/servers/isEnabledCheck.ts';
export { KOLAB_CONF, mayBeKolab } from './generate/runbook/services/kolabSteps.ts';
export { isToBeEmpty } from './generate/runbook/storage/diskSteps.ts';
export { groupSteps } from './generate/runbook/storage/groupSteps.ts';
export { disableStep, verifyDisabledStep } from './generate/runbook/services/bootSteps.ts';
export { disableManagedUnitSteps } from './generate/runbook/services/serviceSteps.ts';
export { systemFamily, TARGET_SYSTEMS, type PcsSyntax, type SystemFamily } from './model/system/targetSystems.ts';
export { LVMLOCKD_ID } from './simulation/manageLvmLocks.ts';
export { subnetFormat, addressFormat, hostNameFormat, hostOrAddressFormat } from './model/values/addressFormats.ts';
export { pathFormat } from './model/values/pathFormat.ts';
export {
  isAvailable,
  isCorrupted,
  worksByItself,
  runsInSeveralPartitions,
  separationTest,
  isFencingDisk,
  stackOf,
  subjectsOf,
  type ServiceSubject,
} from './simulation/availability.ts';
export { isStateless, resourceAgentOf, workloadOf } from './model/presets/workload.ts';
export { isUnusedDisk } from './model/storage/isUnusedDisk.ts';
export { readServiceLabel } from './import/readServiceLabel.ts';
export { formatStorageName } from './model/storage/formatStorageName.ts';
export * from './model/services/dependencies.ts';
export { drawArrow } from './edits/arrows.ts';
export { spreadOutages } from './simulation/spreadOutages.ts';
export { connectNewServers } from './edits/servers/connectNewServers.ts';
export { serversOfAddress, isBonded, sharedPortOf } from './model/links/links.ts';
export { hasRedundantSwitches, switchesOf } from './model/links/switchesOf.ts';
export * from './model/namespaces.ts';
export { VIRTUAL_ADDRESS } from './model/claims.ts';
export { refuseOtherCluster } from './edits/servers/refuseOtherCluster.ts';
export { refuseStandby } from './edits/services/refuseStandby.ts';
export * from './model/servers/causes.ts';
export { addressGestures } from './edits/networks/addressGestures.ts';
export { SAME_SETTINGS } from './generate/runbook/serviceData/runningDataSteps.ts';
export { volumeOf } from './model/storage/volumeOf.ts';
export { boundDirectories, namesItsData } from './model/services/dataBinds.ts';
export { type Located, locatedPartsOf } from './edits/servers/sites.ts';
export { clusterPeersOf, isExclusiveMount } from './edits/servers/failoverServers.ts';
export { serversAt, mountOnAnyServer, provideStorage, dropSharedStorage } from './edits/services/provideStorage.ts';
export { addedLine } from './edits/sketch/line.ts';
export { addableColumns } from './edits/hostTable/hostCells.ts';
export { networkBetween, linksBetween, routedSubnetAt, subnetsOfNetwork } from './model/servers/subnets.ts';
export { subnetOf } from './model/links/subnetOf.ts';
export { servicePorts } from './generate/runbook/servers/ports.ts';
export {
  isWholeEnd,
  standbyPairs,
  REMOTE_COPY,
  belongsToEnd,
  machinesOf,
  takeoverLabels,
  riskOfTakeover,
  isServedByStandby,
} from './model/services/standbys.ts';
export { addSubnet } from './edits/networks/routedSubnets.ts';
export { externalClientSteps, includesClient, type ExternalAccess } from './generate/plan/externalClientSteps.ts';
export { isOtherVolume } from './generate/plan/findMoves.ts';
export { serversWithRecovery } from './model/services/serversWithRecovery.ts';
export { deployStandby } from './generate/runbook/deployStandby.ts';
export { takeoverFields } from './model/elements/standby.ts';
export {
  externalClientFields,
  isEveryone,
  firewallSources,
  isFirewallSource,
  externalClientsOf,
  externalClientDetails,
} from './model/storage/externalClients.ts';
export { withRequired } from './model/services/dependencies.ts';
export { describeDependencyChanges } from './simulation/describeDependencies.ts';
export { namedClientSections } from './generate/runbook/servers/namedClientSections.ts';
export { createReachCounter } from './model/servers/createReachCounter.ts';
