/** Seeds 3 to 11, which cover every execution mode; see `seeds.ts`. */

import { scenarios } from '../../../clusters/scenarios.ts';
import { compareSeeds } from './seeds.ts';

compareSeeds(scenarios, 3, 11);
