/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { hostListMisread } from './host-list-misread.ts';

export const HDFS_HA_RULES = [
  hostListMisread,
];
