/** The start order in a group: filesystems, NFS exports, addresses, client notification, services (Pacemaker Explained, groups). */
export const GROUP_RANK = { mount: 0, share: 500, address: 1_000, notice: 1_500, service: 2_000 } as const;

/** The resource that runs the distributed lock manager, which GFS2 and OCFS2 need (dlm_controld(8)). */
export const DLM_ID = 'p_dlm';

/** Makes a name safe as the end of a Pacemaker id: a resource named "r0-clone" must not collide with the clone of p_drbd_r0. */
export function pacemakerIdSuffix(name: string): string {
  return name.replace(/-clone$/, '_clone');
}
