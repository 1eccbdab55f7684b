import type { Design } from '../../src/core/model/design.ts';

const TYPES =
  /^(disk|filesystem|mount|service|floating-address|drbd-(resource|volume|replica)|lun|export|gluster-volume|brick)$/;

const suffixed = (text: string, copy: number): string => text && `${text}${copy}`;
const moved = (path: string, copy: number): string => path && `/copy${copy}${path}`;
const raised = (number: number, copy: number): number => number + 20 * copy;

/** The fields that must differ between the copies of an element. */
const RENAMED: Readonly<Record<string, (value: never, copy: number) => unknown>> = {
  ...Object.fromEntries(
    ['name', 'resourceName', 'volumeName', 'volumeGroup', 'alias', 'instanceName', 'iqn', 'unit'].map((key) => [
      key,
      suffixed,
    ]),
  ),
  ...Object.fromEntries(['path', 'dataPath', 'logPath', 'mountPoint'].map((key) => [key, moved])),
  ...Object.fromEntries(['port', 'minor', 'fsid'].map((key) => [key, raised])),
  device: (device: string, copy) => device && `/dev/copy${copy}/${device.split('/').at(-1)}`,
  wwid: (wwid: string, copy) => wwid && `${wwid.slice(0, -4)}${copy}${wwid.slice(-3)}`,
  ip: (ip: string, copy) => ip.replace(/\d+$/, (last) => String((Number(last) + 23 * copy) % 250)),
};

/** The design with all its storage, and what runs on it, `times` as often on the same servers. */
export function withMoreVolumes(design: Design, times: number): Design {
  const parts = Object.values(design.elements).filter(
    (one) => TYPES.test(one.type) && !('purpose' in one && one.purpose === 'os'),
  );
  const ids = new Set(parts.map(({ id }) => id));
  const copies = Array.from({ length: times - 1 }, (_, at) => at + 1).flatMap((copy) =>
    parts.map((part) => {
      const fields = Object.entries(part).map(([key, value]) => {
        const rename = key === 'number' && part.type === 'lun' ? raised : RENAMED[key];
        if (rename && value !== undefined) return [key, rename(value as never, copy)];
        const text = JSON.stringify(value, (_key, one) => (key !== 'type' && ids.has(one) ? `${one}-${copy}` : one));
        return [key, text && JSON.parse(text)];
      });
      return { ...Object.fromEntries(fields), order: part.order + 1_000 * copy };
    }),
  );
  return { ...design, elements: { ...design.elements, ...Object.fromEntries(copies.map((one) => [one.id, one])) } };
}
