/** All shipped scenarios. Loading them takes seconds, so only long tests import this. */

import { loadScenarios } from '../../core/scenario/load-scenarios.ts';

export const { scenarios, problems } = await loadScenarios(['clusters']);
