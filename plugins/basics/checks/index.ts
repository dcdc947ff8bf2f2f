/** Checks for any cluster. List a new check here. */

import type { ExpectationDefinition } from '../../../core/plugin/index.ts';
import { cluster } from './cluster.ts';
import { count } from './count.ts';
import { event } from './event.ts';
import { file } from './file.ts';
import { log } from './log.ts';
import { measure } from './measure.ts';
import { process, role } from './process.ts';

export const expectations: Readonly<Record<string, ExpectationDefinition>> = {
  process,
  role,
  count,
  cluster,
  file,
  log,
  event,
  measure,
};
