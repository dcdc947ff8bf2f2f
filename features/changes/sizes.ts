/** Reads sizes in bytes, each in the units of its own format: `2048m` is 2 GiB for Java and Docker, and 2 bytes for Kubernetes. */

const PREFIXES = 'kmgtpe';

function binaryMultiplier(prefix = ''): number {
  const exponent = prefix ? PREFIXES.indexOf(prefix.toLowerCase()) + 1 : 0;
  return 1_024 ** exponent;
}

function decimalMultiplier(prefix: string): number {
  const isMilli = prefix === 'm';
  const exponent = isMilli ? -1 : ['', 'k', 'M', 'G', 'T', 'P', 'E'].indexOf(prefix);
  return 1_000 ** exponent;
}

/** Like the other readers, it returns NaN for a text that its format refuses. */
export function javaBytes(size = ''): number {
  const [, digits, prefix] = /^(\d+)([kmgt]?)$/i.exec(size.trim()) ?? [];
  return Number(digits) * binaryMultiplier(prefix);
}

export function dockerBytes(size = ''): number {
  const [, digits, prefix] = /^(\d+(?:\.\d+)?) ?([kmgtp]?)i?b?$/i.exec(size.trim()) ?? [];
  return Number(digits) * binaryMultiplier(prefix);
}

export function kubernetesBytes(size = ''): number {
  const [, digits, suffix = ''] =
    /^(\d+(?:\.\d+)?(?:[eE]\d+)?)([KMGTPE]i|[mkMGTPE])?$/.exec(size.trim()) ?? [];
  if (suffix.endsWith('i')) return Number(digits) * binaryMultiplier(suffix[0]);
  return Number(digits) * decimalMultiplier(suffix);
}
