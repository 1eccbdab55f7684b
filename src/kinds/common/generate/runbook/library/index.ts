import type { DesignIndex } from '#core/model/designIndex.ts';
import { Service } from '../../../model/elements/index.ts';
import host from './host.sh?raw';
import mail from './mail.sh?raw';
import serviceData from './serviceData.sh?raw';
import units from './units.sh?raw';

/** The shell functions that the steps for hosts and services call. */
export function library(index: DesignIndex): readonly string[] {
  const hasMail = index.all(Service).some(({ role }) => role === 'imap' || role === 'smtp');
  return [host, units, serviceData, ...(hasMail ? [mail] : [])];
}
