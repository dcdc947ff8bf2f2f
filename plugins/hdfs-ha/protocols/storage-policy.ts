/** `BlockStoragePolicy`: on which types of storage the replicas of a file belong. */

/** Ordered fastest first, as in Hadoop's `StorageType`. A replica goes to the first type that fits. */
export const STORAGE_TYPES = ['RAM_DISK', 'SSD', 'DISK', 'ARCHIVE', 'PROVIDED'] as const;
export type StorageType = (typeof STORAGE_TYPES)[number];

export interface StoragePolicy {
  readonly id: number;
  readonly name: string;
  /** The type for each replica. The last type also applies to all further replicas. */
  readonly types: readonly StorageType[];
  /** Storage types to use when the preferred type is full: at block creation, and at re-replication. */
  readonly creationFallbacks: readonly StorageType[];
  readonly replicationFallbacks: readonly StorageType[];
}

const policy = (
  id: number,
  name: string,
  types: readonly StorageType[],
  creationFallbacks: readonly StorageType[] = types,
  replicationFallbacks = creationFallbacks,
): StoragePolicy => ({ id, name, types, creationFallbacks, replicationFallbacks });

export const HOT = policy(7, 'HOT', ['DISK'], [], ['ARCHIVE']);

/** Hadoop's built-in policies. */
export const STORAGE_POLICIES: readonly StoragePolicy[] = [
  policy(1, 'PROVIDED', ['PROVIDED', 'DISK']),
  policy(2, 'COLD', ['ARCHIVE'], []),
  policy(5, 'WARM', ['DISK', 'ARCHIVE']),
  HOT,
  policy(10, 'ONE_SSD', ['SSD', 'DISK']),
  policy(12, 'ALL_SSD', ['SSD'], ['DISK']),
  policy(15, 'LAZY_PERSIST', ['RAM_DISK', 'DISK'], ['DISK']),
];

export function policyById(id: number): StoragePolicy | undefined {
  return STORAGE_POLICIES.find((storagePolicy) => storagePolicy.id === id);
}

/** `BlockStoragePolicy.toString` */
export function describeStoragePolicy(storagePolicy: StoragePolicy): string {
  const lists = Object.entries({
    storageTypes: storagePolicy.types,
    creationFallbacks: storagePolicy.creationFallbacks,
    replicationFallbacks: storagePolicy.replicationFallbacks,
  }).map(([name, types]) => `${name}=[${types.join(', ')}]`);
  return `BlockStoragePolicy{${storagePolicy.name}:${storagePolicy.id}, ${lists.join(', ')}}`;
}

/** The storage type of each replica. `RAM_DISK` is skipped, because it is not persistent. */
export function storageTypesFor({ types }: StoragePolicy, replication: number): StorageType[] {
  const lasting = types.filter((type) => type !== 'RAM_DISK');
  return Array.from(
    { length: replication },
    (_, at) => lasting[Math.min(at, lasting.length - 1)] ?? 'DISK',
  );
}

/** Returns the types of the replicas that the policy does not ask for. */
export function excessTypes(
  storagePolicy: StoragePolicy,
  replication: number,
  existing: readonly StorageType[],
): StorageType[] {
  return difference(existing, storageTypesFor(storagePolicy, replication));
}

/** Returns the types for the missing replicas. @param unavailable the types that are full */
export function missingTypes(
  storagePolicy: StoragePolicy,
  replication: number,
  existing: readonly StorageType[],
  unavailable: ReadonlySet<StorageType>,
  isNewBlock: boolean,
): StorageType[] {
  const fallbacks = isNewBlock
    ? storagePolicy.creationFallbacks
    : storagePolicy.replicationFallbacks;
  const fallback = fallbacks.find((type) => !unavailable.has(type));
  const wanted = difference(storageTypesFor(storagePolicy, replication), existing).flatMap(
    (type) => {
      if (!unavailable.has(type)) return type;
      return fallback ?? [];
    },
  );
  return difference(wanted, excessTypes(storagePolicy, replication, existing));
}

/** Multiset difference: removes one element of `types` for each equal one in `others`. */
export function difference(
  types: readonly StorageType[],
  others: readonly StorageType[],
): StorageType[] {
  const left = [...others];
  return types.filter((type) => {
    const at = left.indexOf(type);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}
