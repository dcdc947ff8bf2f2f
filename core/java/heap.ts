/** The sizes of the heap with which a JVM refuses to start. */

const UNITS = ['', 'k', 'm', 'g', 't'];

/** @param options of the JVM, separated by blanks. @returns its message */
export function heapRefusal(options: string): string | undefined {
  const bytes = { maximum: Infinity, initial: 0 };
  for (const flag of options.split(/\s+/).filter((word) => /^-Xm[sx]/.test(word))) {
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
