import type { KindGenerator } from '#kinds/contract/kindGenerator.ts';
import { configs } from './config/index.ts';
import { plan } from './plan/index.ts';
import { deploy } from './runbook/index.ts';

export const generator: KindGenerator = { configs, deploy, plan };
