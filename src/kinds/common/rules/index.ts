import type { Rule } from '#core/rules/rule.ts';
import { rule as addressDuplicate } from './address-duplicate/rule.ts';
import { rule as addressMalformed } from './address-malformed/rule.ts';
import { rule as addressOfWholeSubnet } from './address-of-whole-subnet/rule.ts';
import { rule as addressOutsideSubnet } from './address-outside-subnet/rule.ts';
import { rule as agentWithoutCluster } from './agent-without-cluster/rule.ts';
import { rule as backupNotTold } from './backup-not-told/rule.ts';
import { rule as clockRunsFree } from './clock-runs-free/rule.ts';
import { rule as cloneSharesData } from './clone-shares-data/rule.ts';
import { rule as clusterFilesystemMoves } from './cluster-filesystem-moves/rule.ts';
import { rule as clusterFilesystemNotOnTarget } from './cluster-filesystem-not-on-target/rule.ts';
import { rule as clusterFilesystemOnOneServer } from './cluster-filesystem-on-one-server/rule.ts';
import { rule as clusterFilesystemUnderMail } from './cluster-filesystem-under-mail/rule.ts';
import { rule as copiesDiffer } from './copies-differ/rule.ts';
import { rule as dataDiskUnused } from './data-disk-unused/rule.ts';
import { rule as dataPathMalformed } from './data-path-malformed/rule.ts';
import { rule as deletedMailNotCounted } from './deleted-mail-not-counted/rule.ts';
import { rule as deviceDuplicate } from './device-duplicate/rule.ts';
import { rule as deviceMalformed } from './device-malformed/rule.ts';
import { rule as deviceNamePrefix } from './device-name-prefix/rule.ts';
import { rule as deviceNameUnstable } from './device-name-unstable/rule.ts';
import { rule as externalClientInvalid } from './external-client-invalid/rule.ts';
import { rule as failureDomainNamedTwice } from './failure-domain-named-twice/rule.ts';
import { rule as failureDomainUnused } from './failure-domain-unused/rule.ts';
import { rule as fileNotImported } from './file-not-imported/rule.ts';
import { rule as fileOmitsOwnHost } from './file-omits-own-host/rule.ts';
import { rule as filesystemMountedTwice } from './filesystem-mounted-twice/rule.ts';
import { rule as filesystemMovesApart } from './filesystem-moves-apart/rule.ts';
import { rule as filesystemOnFiles } from './filesystem-on-files/rule.ts';
import { rule as filesystemTooLarge } from './filesystem-too-large/rule.ts';
import { rule as gfs2ReadOnlyOnTarget } from './gfs2-read-only-on-target/rule.ts';
import { rule as gfs2WithoutVolumeGroup } from './gfs2-without-volume-group/rule.ts';
import { rule as goalNotMet } from './goal-not-met/rule.ts';
import { rule as hostNameDiffers } from './host-name-differs/rule.ts';
import { rule as hostNameDuplicate } from './host-name-duplicate/rule.ts';
import { rule as hostNameMalformed } from './host-name-malformed/rule.ts';
import { rule as ipVersionMismatch } from './ip-version-mismatch/rule.ts';
import { rule as iscsiInitiatorsMissing } from './iscsi-initiators-missing/rule.ts';
import { rule as iscsiLunDuplicate } from './iscsi-lun-duplicate/rule.ts';
import { rule as iscsiTargetIncomplete } from './iscsi-target-incomplete/rule.ts';
import { rule as iscsiTargetNameDuplicate } from './iscsi-target-name-duplicate/rule.ts';
import { rule as iscsiTargetOpen } from './iscsi-target-open/rule.ts';
import { rule as kolabDaemonApart } from './kolab-daemon-apart/rule.ts';
import { rule as ldapInstanceNameMalformed } from './ldap-instance-name-malformed/rule.ts';
import { rule as linkMonitorIncomplete } from './link-monitor-incomplete/rule.ts';
import { rule as linkNotMonitored } from './link-not-monitored/rule.ts';
import { rule as linkSettingInvalid } from './link-setting-invalid/rule.ts';
import { rule as liveMigrationImpossible } from './live-migration-impossible/rule.ts';
import { rule as lockManagerNotOnTarget } from './lock-manager-not-on-target/rule.ts';
import { rule as logicalVolumeMalformed } from './logical-volume-malformed/rule.ts';
import { rule as mountHiddenByAnother } from './mount-hidden-by-another/rule.ts';
import { rule as mountOfForeignDisk } from './mount-of-foreign-disk/rule.ts';
import { rule as mountOfRawStorage } from './mount-of-raw-storage/rule.ts';
import { rule as mountOptionMalformed } from './mount-option-malformed/rule.ts';
import { rule as mountPathDuplicate } from './mount-path-duplicate/rule.ts';
import { rule as mountPathMalformed } from './mount-path-malformed/rule.ts';
import { rule as mountWithoutSource } from './mount-without-source/rule.ts';
import { rule as nameServiceInsideCluster } from './name-service-inside-cluster/rule.ts';
import { rule as noBackup } from './no-backup/rule.ts';
import { rule as oneServerOnRedundantStorage } from './one-server-on-redundant-storage/rule.ts';
import { rule as placeInsideSmaller } from './place-inside-smaller/rule.ts';
import { rule as placeNotTold } from './place-not-told/rule.ts';
import { rule as placementNotMet } from './placement-not-met/rule.ts';
import { rule as portUsedTwice } from './port-used-twice/rule.ts';
import { rule as portblockNotOnTarget } from './portblock-not-on-target/rule.ts';
import { rule as productionNeedsStandby } from './production-needs-standby/rule.ts';
import { rule as quotasExceedStorage } from './quotas-exceed-storage/rule.ts';
import { rule as rawVolumeInaccessible } from './raw-volume-inaccessible/rule.ts';
import { rule as redundancyNotSpecified } from './redundancy-not-specified/rule.ts';
import { rule as resourceOptionMalformed } from './resource-option-malformed/rule.ts';
import { rule as secretInDesign } from './secret-in-design/rule.ts';
import { rule as secretNotEnterable } from './secret-not-enterable/rule.ts';
import { rule as serverInTwoEnclosures } from './server-in-two-enclosures/rule.ts';
import { rule as serverOverloadedAfterFailover } from './server-overloaded-after-failover/rule.ts';
import { rule as serviceApartFromMount } from './service-apart-from-mount/rule.ts';
import { rule as serviceCallsOneServer } from './service-calls-one-server/rule.ts';
import { rule as serviceDirectoryTaken } from './service-directory-taken/rule.ts';
import { rule as serviceLacksStandby } from './service-lacks-standby/rule.ts';
import { rule as serviceOnReadOnlyMount } from './service-on-read-only-mount/rule.ts';
import { rule as serviceParametersUnused } from './service-parameters-unused/rule.ts';
import { rule as serviceSettingMalformed } from './service-setting-malformed/rule.ts';
import { rule as serviceSoftwareMismatch } from './service-software-mismatch/rule.ts';
import { rule as serviceStandbyWithoutData } from './service-standby-without-data/rule.ts';
import { rule as serviceUnitWithoutDirectories } from './service-unit-without-directories/rule.ts';
import { rule as serviceWithoutMount } from './service-without-mount/rule.ts';
import { rule as servicesShareAUnit } from './services-share-a-unit/rule.ts';
import { rule as singlePointOfFailure } from './single-point-of-failure/rule.ts';
import { rule as siteInsideItself } from './site-inside-itself/rule.ts';
import { rule as siteLossStopsService } from './site-loss-stops-service/rule.ts';
import { rule as standbyAtHome } from './standby-at-home/rule.ts';
import { rule as startNotRepeated } from './start-not-repeated/rule.ts';
import { rule as storageCycle } from './storage-cycle/rule.ts';
import { rule as storageMixed } from './storage-mixed/rule.ts';
import { rule as storageNotFailedOver } from './storage-not-failed-over/rule.ts';
import { rule as storageSharesFate } from './storage-shares-fate/rule.ts';
import { rule as storageUsedTwice } from './storage-used-twice/rule.ts';
import { rule as subnetDuplicate } from './subnet-duplicate/rule.ts';
import { rule as subnetMalformed } from './subnet-malformed/rule.ts';
import { rule as tierTooSmall } from './tier-too-small/rule.ts';
import { rule as tooFewInodes } from './too-few-inodes/rule.ts';
import { rule as twoOwnersOfOneDataSet } from './two-owners-of-one-data-set/rule.ts';
import { rule as unsafeMountOption } from './unsafe-mount-option/rule.ts';
import { rule as valueNotImported } from './value-not-imported/rule.ts';
import { rule as volumeGroupTooSmall } from './volume-group-too-small/rule.ts';
import { rule as volumeGroupUsersApart } from './volume-group-users-apart/rule.ts';
import { rule as waiverUnused } from './waiver-unused/rule.ts';

export const rules: readonly Rule[] = [
  addressDuplicate,
  addressMalformed,
  addressOfWholeSubnet,
  addressOutsideSubnet,
  agentWithoutCluster,
  backupNotTold,
  clockRunsFree,
  cloneSharesData,
  clusterFilesystemMoves,
  clusterFilesystemNotOnTarget,
  clusterFilesystemOnOneServer,
  clusterFilesystemUnderMail,
  copiesDiffer,
  dataDiskUnused,
  dataPathMalformed,
  deletedMailNotCounted,
  deviceDuplicate,
  deviceMalformed,
  deviceNamePrefix,
  deviceNameUnstable,
  externalClientInvalid,
  failureDomainNamedTwice,
  failureDomainUnused,
  fileNotImported,
  fileOmitsOwnHost,
  filesystemMountedTwice,
  filesystemMovesApart,
  filesystemOnFiles,
  filesystemTooLarge,
  gfs2ReadOnlyOnTarget,
  gfs2WithoutVolumeGroup,
  goalNotMet,
  hostNameDiffers,
  hostNameDuplicate,
  hostNameMalformed,
  ipVersionMismatch,
  iscsiInitiatorsMissing,
  iscsiLunDuplicate,
  iscsiTargetIncomplete,
  iscsiTargetNameDuplicate,
  iscsiTargetOpen,
  kolabDaemonApart,
  ldapInstanceNameMalformed,
  linkMonitorIncomplete,
  linkNotMonitored,
  linkSettingInvalid,
  liveMigrationImpossible,
  lockManagerNotOnTarget,
  logicalVolumeMalformed,
  mountHiddenByAnother,
  mountOfForeignDisk,
  mountOfRawStorage,
  mountOptionMalformed,
  mountPathDuplicate,
  mountPathMalformed,
  mountWithoutSource,
  nameServiceInsideCluster,
  noBackup,
  oneServerOnRedundantStorage,
  placeInsideSmaller,
  placeNotTold,
  placementNotMet,
  portUsedTwice,
  portblockNotOnTarget,
  productionNeedsStandby,
  quotasExceedStorage,
  rawVolumeInaccessible,
  redundancyNotSpecified,
  resourceOptionMalformed,
  secretInDesign,
  secretNotEnterable,
  serverInTwoEnclosures,
  serverOverloadedAfterFailover,
  serviceApartFromMount,
  serviceCallsOneServer,
  serviceDirectoryTaken,
  serviceLacksStandby,
  serviceOnReadOnlyMount,
  serviceParametersUnused,
  serviceSettingMalformed,
  serviceSoftwareMismatch,
  serviceStandbyWithoutData,
  serviceUnitWithoutDirectories,
  serviceWithoutMount,
  servicesShareAUnit,
  singlePointOfFailure,
  siteInsideItself,
  siteLossStopsService,
  standbyAtHome,
  startNotRepeated,
  storageCycle,
  storageMixed,
  storageNotFailedOver,
  storageSharesFate,
  storageUsedTwice,
  subnetDuplicate,
  subnetMalformed,
  tierTooSmall,
  tooFewInodes,
  twoOwnersOfOneDataSet,
  unsafeMountOption,
  valueNotImported,
  volumeGroupTooSmall,
  volumeGroupUsersApart,
  waiverUnused,
];
