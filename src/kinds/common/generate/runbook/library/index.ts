import type { DesignIndex } from '#core/model/designIndex.ts';
import host from './host.sh?raw';
import mail from './mail.sh?raw';
import serviceData from './serviceData.sh?raw';
import units from './units.sh?raw';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** The shell functions that the steps for hosts and services call. */
export function library(index: DesignIndex): readonly string[] {
  const hasMail = configuredServices(index).some(({ role }) => role === 'imap' || role === 'smtp');
  return [host, units, serviceData, ...(hasMail ? [mail] : [])];
}
