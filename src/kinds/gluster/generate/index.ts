import type { KindGenerator } from '#kinds/contract/kindGenerator.ts';
import { configs } from './config/index.ts';
import { plan } from './plan/index.ts';
import { deploy } from './runbook/index.ts';
import { reachOfLoss } from './runbook/reachOfLoss.ts';
import { runningState } from './runningState.ts';

export const generator: KindGenerator = { configs, deploy, reachOfLoss, plan, runningState };
