import type { KindImporter } from '#kinds/contract/kindImporter.ts';
import { importMachines } from './importMachines.ts';
import { importSketch } from './sketch/importSketch.ts';
import { importMountsAndServices } from './importUsers.ts';

export const importer: KindImporter = {
  title: 'Locations, servers, disks, services',
  importProviders: importMachines,
  importUsers: (context) => {
    importMountsAndServices(context);
  },
  importRest: importSketch,
};

export { createNetworkPlanner } from './drawnNetworks.ts';
