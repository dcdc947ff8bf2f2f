/** `StoragePolicySummary`: counts blocks by their storage types and their policy. */

import {
  STORAGE_POLICIES,
  STORAGE_TYPES,
  type StoragePolicy,
  type StorageType,
} from '../../protocols/storage-policy.ts';

interface Combination {
  /** Sorted as in `StorageType`. */
  readonly types: readonly StorageType[];
  readonly specified: StoragePolicy;
  count: number;
}

export class StoragePolicySummary {
  private readonly combinations = new Map<string, Combination>();
  private total = 0;

  add(types: readonly StorageType[], specified: StoragePolicy): void {
    const sorted = inOrder(types);
    const key = `${specified.name} ${sorted.join()}`;
    const known = this.combinations.get(key) ?? { types: sorted, specified, count: 0 };
    known.count += 1;
    this.total += 1;
    this.combinations.set(key, known);
  }

  toString(): string {
    const good: string[] = [];
    const bad: string[] = [];
    const byCount = [...this.combinations.values()].sort((a, b) => b.count - a.count);
    for (const { types, specified, count } of byCount) {
      const actual = policyOf(types);
      const counts = STORAGE_TYPES.flatMap((type) => {
        const found = types.filter((candidate) => candidate === type).length;
        return found > 0 ? `${type}:${found}` : [];
      });
      const name = `${counts.join(',')}${actual ? `(${actual.name})` : ''}`;
      const share = `${((100 * count) / this.total).toFixed(4)}%`;
      const figures = `${String(count).padStart(10)}  ${share.padStart(20)}\n`;
      if (actual === specified) good.push(`${name.padEnd(25)} ${figures}`);
      else bad.push(`${name.padEnd(35)} ${specified.name.padEnd(20)} ${figures}`);
    }

    return `
Blocks satisfying the specified storage policy:
Storage Policy                  # of blocks       % of blocks
${good.join('')}${bad.length === 0 ? ALL_GOOD : `${BAD}${bad.join('')}`}`;
  }
}

const ALL_GOOD = '\nAll blocks satisfy specified storage policy.\n';
const BAD = `
Blocks NOT satisfying the specified storage policy:
Storage Policy                  Specified Storage Policy      # of blocks       % of blocks
`;

function inOrder(types: readonly StorageType[]): readonly StorageType[] {
  return types.toSorted((a, b) => STORAGE_TYPES.indexOf(a) - STORAGE_TYPES.indexOf(b));
}

/** Finds the first storage policy that matches these storage types. A policy's last type may repeat. */
function policyOf(types: readonly StorageType[]): StoragePolicy | undefined {
  return STORAGE_POLICIES.find((policy) => {
    const wanted = inOrder(policy.types);
    return (
      wanted.length <= types.length &&
      types.every((type, at) => type === wanted[Math.min(at, wanted.length - 1)])
    );
  });
}
