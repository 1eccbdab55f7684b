import type { IconName } from '#core/model/appearance.ts';

/** The symbol in front of a row or a card title. */
export type Icon = IconName | 'disk' | 'lun' | 'export' | 'fence' | 'quorum' | 'address' | 'tier';
