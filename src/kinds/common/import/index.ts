export { createNetworkPlanner } from './drawnNetworks.ts';
export { importMachines } from './importMachines.ts';
export { importMountsAndServices } from './importUsers.ts';
