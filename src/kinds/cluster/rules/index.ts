import type { Rule } from '#core/rules/rule.ts';
import { rule as actionFailed } from './action-failed/rule.ts';
import { rule as agentParameterMissing } from './agent-parameter-missing/rule.ts';
import { rule as bmcUsedTwice } from './bmc-used-twice/rule.ts';
import { rule as cloneNotInterleaved } from './clone-not-interleaved/rule.ts';
import { rule as clusterFilesystemNeedsFreeze } from './cluster-filesystem-needs-freeze/rule.ts';
import { rule as clusterNameDuplicate } from './cluster-name-duplicate/rule.ts';
import { rule as clusterNameMalformed } from './cluster-name-malformed/rule.ts';
import { rule as clusterNameTooLongForOcfs2 } from './cluster-name-too-long-for-ocfs2/rule.ts';
import { rule as colocationMissing } from './colocation-missing/rule.ts';
import { rule as configurationInvalid } from './configuration-invalid/rule.ts';
import { rule as consensusBelowToken } from './consensus-below-token/rule.ts';
import { rule as corosyncNodeIncomplete } from './corosync-node-incomplete/rule.ts';
import { rule as drbdCloneMisconfigured } from './drbd-clone-misconfigured/rule.ts';
import { rule as drbdMonitorMissing } from './drbd-monitor-missing/rule.ts';
import { rule as evenVotes } from './even-votes/rule.ts';
import { rule as expectedVotesWrong } from './expected-votes-wrong/rule.ts';
import { rule as extraOptionInvalid } from './extra-option-invalid/rule.ts';
import { rule as extraPropertyUnknown } from './extra-property-unknown/rule.ts';
import { rule as fenceAgentMismatch } from './fence-agent-mismatch/rule.ts';
import { rule as fenceDeviceAddressMalformed } from './fence-device-address-malformed/rule.ts';
import { rule as fenceDeviceAddressTaken } from './fence-device-address-taken/rule.ts';
import { rule as fenceDeviceAtItsTarget } from './fence-device-at-its-target/rule.ts';
import { rule as fenceDeviceInRingNetwork } from './fence-device-in-ring-network/rule.ts';
import { rule as fenceDeviceSharesPower } from './fence-device-shares-power/rule.ts';
import { rule as fenceDeviceValueMalformed } from './fence-device-value-malformed/rule.ts';
import { rule as fenceDeviceWithoutTarget } from './fence-device-without-target/rule.ts';
import { rule as fenceParameterInvalid } from './fence-parameter-invalid/rule.ts';
import { rule as fenceRace } from './fence-race/rule.ts';
import { rule as fenceScsiOnMultipath } from './fence-scsi-on-multipath/rule.ts';
import { rule as fencingFailed } from './fencing-failed/rule.ts';
import { rule as fencingLeavesPowerOn } from './fencing-leaves-power-on/rule.ts';
import { rule as fencingNeedsTargetSystem } from './fencing-needs-target-system/rule.ts';
import { rule as fencingOff } from './fencing-off/rule.ts';
import { rule as fencingTimeoutTooShort } from './fencing-timeout-too-short/rule.ts';
import { rule as ffsplitWithOddMembers } from './ffsplit-with-odd-members/rule.ts';
import { rule as filesystemDeviceWrong } from './filesystem-device-wrong/rule.ts';
import { rule as floatingAddressAcrossSubnets } from './floating-address-across-subnets/rule.ts';
import { rule as floatingAddressCollision } from './floating-address-collision/rule.ts';
import { rule as floatingAddressFollowsNothing } from './floating-address-follows-nothing/rule.ts';
import { rule as floatingAddressForeignServer } from './floating-address-foreign-server/rule.ts';
import { rule as floatingAddressMalformed } from './floating-address-malformed/rule.ts';
import { rule as floatingAddressOutsideSubnet } from './floating-address-outside-subnet/rule.ts';
import { rule as gfs2OnTooManyServers } from './gfs2-on-too-many-servers/rule.ts';
import { rule as gfs2WithoutLocks } from './gfs2-without-locks/rule.ts';
import { rule as groupOrderWrong } from './group-order-wrong/rule.ts';
import { rule as journalSizeOutOfRange } from './journal-size-out-of-range/rule.ts';
import { rule as journalsDoNotFit } from './journals-do-not-fit/rule.ts';
import { rule as journalsFewerThanServers } from './journals-fewer-than-servers/rule.ts';
import { rule as lastManStandingWithoutWaitForAll } from './last-man-standing-without-wait-for-all/rule.ts';
import { rule as leftoverConstraint } from './leftover-constraint/rule.ts';
import { rule as lockManagerMissing } from './lock-manager-missing/rule.ts';
import { rule as lockManagerOnSeveralRings } from './lock-manager-on-several-rings/rule.ts';
import { rule as lunSerialDuplicate } from './lun-serial-duplicate/rule.ts';
import { rule as managedServerOutsideCluster } from './managed-server-outside-cluster/rule.ts';
import { rule as memberWithoutFenceDevice } from './member-without-fence-device/rule.ts';
import { rule as memberWithoutRingAddress } from './member-without-ring-address/rule.ts';
import { rule as membersShareFate } from './members-share-fate/rule.ts';
import { rule as messagesInTheClear } from './messages-in-the-clear/rule.ts';
import { rule as mountAlsoInFstab } from './mount-also-in-fstab/rule.ts';
import { rule as noRing } from './no-ring/rule.ts';
import { rule as nodeIdDuplicate } from './node-id-duplicate/rule.ts';
import { rule as nodeNotAvailable } from './node-not-available/rule.ts';
import { rule as nodeOffline } from './node-offline/rule.ts';
import { rule as o2cbBesidePacemaker } from './o2cb-beside-pacemaker/rule.ts';
import { rule as o2cbCannotHoldCluster } from './o2cb-cannot-hold-cluster/rule.ts';
import { rule as orderMissing } from './order-missing/rule.ts';
import { rule as plugNotTold } from './plug-not-told/rule.ts';
import { rule as plugUsedTwice } from './plug-used-twice/rule.ts';
import { rule as priorityDelayTooShort } from './priority-delay-too-short/rule.ts';
import { rule as promotedRolePreferred } from './promoted-role-preferred/rule.ts';
import { rule as quorumDeviceBesideTieBreaker } from './quorum-device-beside-tie-breaker/rule.ts';
import { rule as quorumDeviceOnMember } from './quorum-device-on-member/rule.ts';
import { rule as quorumDeviceOutOfReach } from './quorum-device-out-of-reach/rule.ts';
import { rule as quorumDeviceSharesFate } from './quorum-device-shares-fate/rule.ts';
import { rule as quorumDeviceSyncTooShort } from './quorum-device-sync-too-short/rule.ts';
import { rule as quorumIgnored } from './quorum-ignored/rule.ts';
import { rule as quorumIgnoredWithFencing } from './quorum-ignored-with-fencing/rule.ts';
import { rule as quorumLost } from './quorum-lost/rule.ts';
import { rule as reactorCannotStart } from './reactor-cannot-start/rule.ts';
import { rule as reservationUnusable } from './reservation-unusable/rule.ts';
import { rule as resourceNotManaged } from './resource-not-managed/rule.ts';
import { rule as resourceNotRunning } from './resource-not-running/rule.ts';
import { rule as ringNamedTwice } from './ring-named-twice/rule.ts';
import { rule as ringsShareFate } from './rings-share-fate/rule.ts';
import { rule as runbookContradictsCib } from './runbook-contradicts-cib/rule.ts';
import { rule as sbdDiskDependsOnCluster } from './sbd-disk-depends-on-cluster/rule.ts';
import { rule as sbdDiskOutOfReach } from './sbd-disk-out-of-reach/rule.ts';
import { rule as sbdTimeoutsDiffer } from './sbd-timeouts-differ/rule.ts';
import { rule as sbdToldTwice } from './sbd-told-twice/rule.ts';
import { rule as sbdWaitTooShort } from './sbd-wait-too-short/rule.ts';
import { rule as sbdWithoutDisk } from './sbd-without-disk/rule.ts';
import { rule as serverInTwoClusters } from './server-in-two-clusters/rule.ts';
import { rule as serviceWithoutConstraints } from './service-without-constraints/rule.ts';
import { rule as serviceWithoutFloatingAddress } from './service-without-floating-address/rule.ts';
import { rule as sharedWriterOutsideCluster } from './shared-writer-outside-cluster/rule.ts';
import { rule as singleRing } from './single-ring/rule.ts';
import { rule as stickinessBelowPreference } from './stickiness-below-preference/rule.ts';
import { rule as storageNotFenced } from './storage-not-fenced/rule.ts';
import { rule as targetInOtherCluster } from './target-in-other-cluster/rule.ts';
import { rule as tiebreakerMayBePromoted } from './tiebreaker-may-be-promoted/rule.ts';
import { rule as tokenTooShort } from './token-too-short/rule.ts';
import { rule as tooFewMembers } from './too-few-members/rule.ts';
import { rule as tooManyRings } from './too-many-rings/rule.ts';
import { rule as twoClusterManagers } from './two-cluster-managers/rule.ts';
import { rule as twoMembersWithTieBreaker } from './two-members-with-tie-breaker/rule.ts';
import { rule as twoMembersWithoutQuorumDevice } from './two-members-without-quorum-device/rule.ts';
import { rule as twoMembersWithoutWaitForAll } from './two-members-without-wait-for-all/rule.ts';
import { rule as twoNodeSettingWrong } from './two-node-setting-wrong/rule.ts';
import { rule as twoQuorumDevices } from './two-quorum-devices/rule.ts';
import { rule as unequalVotes } from './unequal-votes/rule.ts';
import { rule as unsafeOption } from './unsafe-option/rule.ts';
import { rule as unusedBesideReactor } from './unused-beside-reactor/rule.ts';
import { rule as watchdogShorterThanPathFailover } from './watchdog-shorter-than-path-failover/rule.ts';
import { rule as watchdogShorterThanQuorumDevice } from './watchdog-shorter-than-quorum-device/rule.ts';

export const rules: readonly Rule[] = [
  actionFailed,
  agentParameterMissing,
  bmcUsedTwice,
  cloneNotInterleaved,
  clusterFilesystemNeedsFreeze,
  clusterNameDuplicate,
  clusterNameMalformed,
  clusterNameTooLongForOcfs2,
  colocationMissing,
  configurationInvalid,
  consensusBelowToken,
  corosyncNodeIncomplete,
  drbdCloneMisconfigured,
  drbdMonitorMissing,
  evenVotes,
  expectedVotesWrong,
  extraOptionInvalid,
  extraPropertyUnknown,
  fenceAgentMismatch,
  fenceDeviceAddressMalformed,
  fenceDeviceAddressTaken,
  fenceDeviceAtItsTarget,
  fenceDeviceInRingNetwork,
  fenceDeviceSharesPower,
  fenceDeviceValueMalformed,
  fenceDeviceWithoutTarget,
  fenceParameterInvalid,
  fenceRace,
  fenceScsiOnMultipath,
  fencingFailed,
  fencingLeavesPowerOn,
  fencingNeedsTargetSystem,
  fencingOff,
  fencingTimeoutTooShort,
  ffsplitWithOddMembers,
  filesystemDeviceWrong,
  floatingAddressAcrossSubnets,
  floatingAddressCollision,
  floatingAddressFollowsNothing,
  floatingAddressForeignServer,
  floatingAddressMalformed,
  floatingAddressOutsideSubnet,
  gfs2OnTooManyServers,
  gfs2WithoutLocks,
  groupOrderWrong,
  journalSizeOutOfRange,
  journalsDoNotFit,
  journalsFewerThanServers,
  lastManStandingWithoutWaitForAll,
  leftoverConstraint,
  lockManagerMissing,
  lockManagerOnSeveralRings,
  lunSerialDuplicate,
  managedServerOutsideCluster,
  memberWithoutFenceDevice,
  memberWithoutRingAddress,
  membersShareFate,
  messagesInTheClear,
  mountAlsoInFstab,
  noRing,
  nodeIdDuplicate,
  nodeNotAvailable,
  nodeOffline,
  o2cbBesidePacemaker,
  o2cbCannotHoldCluster,
  orderMissing,
  plugNotTold,
  plugUsedTwice,
  priorityDelayTooShort,
  promotedRolePreferred,
  quorumDeviceBesideTieBreaker,
  quorumDeviceOnMember,
  quorumDeviceOutOfReach,
  quorumDeviceSharesFate,
  quorumDeviceSyncTooShort,
  quorumIgnored,
  quorumIgnoredWithFencing,
  quorumLost,
  reactorCannotStart,
  reservationUnusable,
  resourceNotManaged,
  resourceNotRunning,
  ringNamedTwice,
  ringsShareFate,
  runbookContradictsCib,
  sbdDiskDependsOnCluster,
  sbdDiskOutOfReach,
  sbdTimeoutsDiffer,
  sbdToldTwice,
  sbdWaitTooShort,
  sbdWithoutDisk,
  serverInTwoClusters,
  serviceWithoutConstraints,
  serviceWithoutFloatingAddress,
  sharedWriterOutsideCluster,
  singleRing,
  stickinessBelowPreference,
  storageNotFenced,
  targetInOtherCluster,
  tiebreakerMayBePromoted,
  tokenTooShort,
  tooFewMembers,
  tooManyRings,
  twoClusterManagers,
  twoMembersWithTieBreaker,
  twoMembersWithoutQuorumDevice,
  twoMembersWithoutWaitForAll,
  twoNodeSettingWrong,
  twoQuorumDevices,
  unequalVotes,
  unsafeOption,
  unusedBesideReactor,
  watchdogShorterThanPathFailover,
  watchdogShorterThanQuorumDevice,
];
