/** The keywords of the grammar, for all code that checks or completes files. */

import { CLUSTER_KEYWORDS, HOST_KEYWORDS } from './cluster-words.ts';
import { SCENARIO_KEYWORDS } from './scenario-words.ts';

export const SCENARIO_KEYS = Object.keys(SCENARIO_KEYWORDS);
export const CLUSTER_KEYS = Object.keys(CLUSTER_KEYWORDS);
export const HOST_KEYS = Object.keys(HOST_KEYWORDS);
