import type { DesignIndex } from '#core/model/designIndex.ts';
import { subnetOf, addressParts, hostNameCell, hostRow, isDefaultAddress, Server } from '#kinds/common/index.ts';
import type { HostCell } from '#kinds/contract/hostCell.ts';
import { Filer, NfsServer } from '../model/elements.ts';
import { FIRST_DEVICE_HOST_NUMBER } from './exports.ts';

/** The names that new filers and NFS servers get. */
const DEFAULT_HOST_NAME = /^(nas|nfs)([123]|-\d+)$/;

/** The hostnames and addresses of filers and NFS servers. */
export function hostCells(index: DesignIndex): readonly HostCell[] {
  return [
    ...index.all(Filer).flatMap((filer) => filerCells(filer, index)),
    ...index.all(NfsServer).map((server) => hostNameCell(server, DEFAULT_HOST_NAME)),
  ];
}

function filerCells(filer: Filer, index: DesignIndex): HostCell[] {
  const address = { elementId: filer.id, ...addressParts(index, subnetOf(filer, index)?.id, 'shared') };
  const isDefault = isDefaultAddress(
    filer.ip,
    index.all(Filer).length + index.all(Server).length,
    FIRST_DEVICE_HOST_NUMBER,
  );
  const headIps = filer.heads === 'pair' ? (filer.headIps ?? []) : [];
  return [
    hostNameCell(filer, DEFAULT_HOST_NAME),
    { ...address, field: 'ip', row: hostRow(filer), isDefault },
    ...headIps.map((_, entry): HostCell => ({
      ...address,
      field: 'headIps',
      entry,
      row: { ...hostRow(filer, `${filer.name}, head ${entry + 1}`), key: `${filer.id} ${entry}` },
      network: address.network && { ...address.network, role: 'routed' },
      isDefault: false,
    })),
  ];
}
