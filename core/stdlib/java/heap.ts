/** Checks the JVM's heap flags for sizes that prevent it from starting or risk running out of memory. */

import { msg } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';

const UNITS = ['', 'k', 'm', 'g', 't'];

const SMALL_HEAP_BYTES = 128 * 2 ** 20;

export function bytesOf(flag: string): number | undefined {
  const [, digits, unit = ''] = /^-X..(\d+)([kmgt]?)$/i.exec(flag) ?? [];
  return digits ? Number(digits) * 1_024 ** UNITS.indexOf(unit.toLowerCase()) : undefined;
}

/** Reports a caveat if `-Xmx` is so small that a real JVM could run out of memory, which is not modelled. */
export function reportSmallHeap(sys: System, options: string): void {
  const flag = options.split(/\s+/).findLast((word) => word.startsWith('-Xmx'));
  if (flag !== undefined && (bytesOf(flag) ?? Infinity) < SMALL_HEAP_BYTES)
    sys.caveat({
      notModelled: flag,
      what: msg`[real-daemon-may] the real daemon may run out of memory`,
      isProperty: true,
      isLenient: true,
    });
}

/** @returns the JVM's error message if the space-separated `options` set an invalid heap size */
export function heapFlagError(options: string): string | undefined {
  const bytes = { maximum: Infinity, initial: 0 };
  for (const flag of options.split(/\s+/).filter((word) => /^-Xm[sx]/.test(word))) {
    const which = flag[3] === 'x' ? 'maximum' : 'initial';
    const size = bytesOf(flag);
    if (size === undefined) {
      return `Invalid ${which} heap size: ${flag}\nError: Could not create the Java Virtual Machine.\nError: A fatal exception has occurred. Program will exit.`;
    }
    bytes[which] = size;
  }

  const failed = 'Error occurred during initialization of VM';
  if (bytes.maximum < 2 ** 21) return `${failed}\nToo small maximum heap`;

  return bytes.initial > bytes.maximum
    ? `${failed}\nInitial heap size set to a larger value than the maximum heap size`
    : undefined;
}
