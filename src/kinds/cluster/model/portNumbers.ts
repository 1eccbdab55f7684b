/**
 * The Corosync port of the first ring. With knet each further ring uses the next port; Corosync 2 uses the same port for both rings
 * (corosync.conf(5), mcastport).
 */
export const COROSYNC_PORT = 5405;
export const PCSD_PORT = '2224';
export const QNETD_PORT = '5403';
export const DLM_PORT = '21064';
/** ocfs2.cluster.conf(5), ip_port. */
export const O2CB_PORT = 7777;
