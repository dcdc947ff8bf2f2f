/** A fencing method: one line of `dfs.ha.fencing.methods`. */

import { JavaException } from '../../../../core/stdlib/java/index.ts';
import type { HAContext } from '../ha-context.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';

/** Returns whether the target is fenced. */
export type Fence = (context: HAContext, target: HAServiceTarget) => Promise<boolean>;

/** @param argument the text in parentheses. @throws JavaException if it is invalid */
export type FenceMethod = (argument: string | undefined) => Fence;

export function badFencingConfiguration(message: string): JavaException {
  return new JavaException('org.apache.hadoop.ha.BadFencingConfigurationException', message);
}
