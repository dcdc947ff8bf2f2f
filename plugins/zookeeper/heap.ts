/** The sizes of the heap in `ZK_SERVER_HEAP` and the flags, with which a JVM may refuse to start. */

import type { System } from './platform.ts';

const UNITS = ['', 'k', 'm', 'g', 't'];

/** @returns the message of the JVM */
export function heapRefusal({ env }: System): string | undefined {
  const text = `-Xmx${env.get('ZK_SERVER_HEAP') || 1000}m ${env.get('SERVER_JVMFLAGS') ?? ''} ${env.get('JVMFLAGS') ?? ''}`;
  const bytes = { maximum: 0, initial: 0 };
  for (const flag of text.split(/\s+/).filter((word) => /^-Xm[sx]/.test(word))) {
    const which = flag[3] === 'x' ? 'maximum' : 'initial';
    const [, digits, unit = ''] = /^-Xm.(\d+)([kmgt]?)$/i.exec(flag) ?? [];
    if (digits === undefined) {
      return `Invalid ${which} heap size: ${flag}\nError: Could not create the Java Virtual Machine.\nError: A fatal exception has occurred. Program will exit.`;
    }
    bytes[which] = Number(digits) * 1_024 ** UNITS.indexOf(unit.toLowerCase());
  }
  const failed = 'Error occurred during initialization of VM';
  if (bytes.maximum < 2 ** 21) return `${failed}\nToo small maximum heap`;
  return bytes.initial > bytes.maximum
    ? `${failed}\nInitial heap size set to a larger value than the maximum heap size`
    : undefined;
}
