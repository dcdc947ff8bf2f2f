/** The rule for vendors' builds: their backports are unknown, so what Apache added later works, with a caveat. */

import { msg, type Text } from '../../../base/errors/message.ts';
import type { NotingSystem } from './release-difference.ts';

/**
 * Call this where a run uses a feature that Apache's release lacks.
 * @returns true, after recording the caveat, if the feature must work all the same
 */
export function assumeBackport(
  sys: NotingSystem,
  feature: Text,
  { isMinor = false } = {},
): boolean {
  if (!sys.release.isVendorBuild) return false;

  sys.caveat({
    notModelled: msg`[absence-of] The absence of ${feature}`,
    what: msg`[backport-assumed] Apache's release lacks this, but the run assumes that your vendor has backported it`,
    isMinor,
    isLenient: true,
  });
  return true;
}

/** Names the feature of accepting `3s` or `1g` for a property or an option. */
export function unitIn(name: string): Text {
  return msg`[unit-in] a unit in ${name}`;
}

/** Like `assumeBackport`, for the values that later releases have added to a report. */
export function assumeLaterValues(sys: NotingSystem, report: string): boolean {
  return assumeBackport(sys, msg`[some-values-of] some values of ${report}`, { isMinor: true });
}
