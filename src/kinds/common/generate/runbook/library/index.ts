import type { DesignIndex } from '#core/model/designIndex.ts';
import dataPaths from './dataPaths.sh?raw';
import filesystemError from './filesystemError.sh?raw';
import health from './health.sh?raw';
import host from './host.sh?raw';
import mail from './mail.sh?raw';
import serviceData from './serviceData.sh?raw';
import units from './units.sh?raw';
import { configuresDataPaths } from '../serviceData/dataPathSteps.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** The definition of the shell function `filesystem_error`. */
export const FILESYSTEM_ERROR: string = filesystemError;

/** The shell functions that the steps for hosts and services call. */
export function library(index: DesignIndex): readonly string[] {
  const hasMail = configuredServices(index).some(({ role }) => role === 'imap' || role === 'smtp');
  return [
    host,
    units,
    serviceData,
    filesystemError,
    health,
    ...(hasMail ? [mail] : []),
    ...(configuredServices(index).some(configuresDataPaths) ? [dataPaths] : []),
  ];
}
