/** Runs before each test file. */

import { useShortTiming } from './timing.ts';

useShortTiming();
