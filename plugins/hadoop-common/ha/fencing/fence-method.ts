/** `org.apache.hadoop.ha.FenceMethod`: one way to stop a service from doing harm. */

import { JavaException } from '../../../../core/java/index.ts';
import type { HAContext } from '../ha-context.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';

export interface FenceMethod {
  readonly javaClass: string;
  /** @throws JavaException BadFencingConfigurationException */
  checkArgument(argument: string | undefined): void;
  /** Returns whether it succeeded. @throws JavaException BadFencingConfigurationException */
  tryFence(
    context: HAContext,
    target: HAServiceTarget,
    argument: string | undefined,
  ): Promise<boolean>;
}

export const BAD_FENCING_CONFIGURATION = 'org.apache.hadoop.ha.BadFencingConfigurationException';

export function badFencingConfiguration(message: string): JavaException {
  return new JavaException(BAD_FENCING_CONFIGURATION, message);
}
