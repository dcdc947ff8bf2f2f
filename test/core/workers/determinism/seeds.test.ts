/** Seed 2; see `seeds.ts`. */

import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { compareSeeds } from './seeds.ts';

const { scenarios } = await loadScenarios(['clusters/zk-ensemble']);

compareSeeds(scenarios, 2, 2);
