/** When the plugin's commands only read. */

import type { Queries } from '../../core/plugin/internal.ts';
import { isSubcommandAmong } from '../hadoop-common/api.ts';

export const QUERIES: Queries = {
  JobClient: isSubcommandAmong('-list', '-status', '-counter', '-list-active-trackers'),
};
