/** The rule for vendors' builds: their backports are unknown, so what Apache added later works, with a caveat. */

import { msg, type Text } from '../../../base/errors/message.ts';
import type { NotingSystem } from './release-difference.ts';

/**
 * Call this where a run uses a feature that Apache's release lacks.
 * @returns true, after recording the caveat, if the feature must work all the same
 */
export function assumeBackport(sys: NotingSystem, feature: Text): boolean {
  if (!sys.release.isVendorBuild) return false;

  sys.caveat({
    notModelled: msg`[absence-of] The absence of ${feature}`,
    what: msg`[backport-assumed] Apache's release lacks this, but the run assumes that your vendor has backported it`,
    isLenient: true,
  });
  return true;
}

/** Names the feature of accepting `3s` or `1g` for a property or an option. */
export function unitIn(name: string): Text {
  return msg`[unit-in] a unit in ${name}`;
}

/** Names the additions to a report, whose writer cannot know what the reader looks for. */
export function someValuesOf(report: string): Text {
  return msg`[some-values-of] some values of ${report}`;
}
