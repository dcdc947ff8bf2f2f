/** Ready answers to `cluster: serving` and `cluster: redundant`. */

import type { RedundancyDefinition, WritesDefinition } from '../matchers/world.ts';

/** For daemons that only work for another system, whose own answer covers them. */
export const NO_WRITES: WritesDefinition = { check: () => ({ holds: true, saw: '' }) };

/** For daemons that replicate nothing, or whose replicas another system checks. */
export const NO_REPLICAS: RedundancyDefinition = { check: () => ({ holds: true, saw: '' }) };
