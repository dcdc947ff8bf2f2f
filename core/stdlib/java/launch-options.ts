/** Builds the options of a JVM from shell variables, as the start script of a daemon does. */

export interface JavaVariables {
  /** The variables with options, in the order in which Java gets them. Of each inner list, the first that is set counts. */
  readonly options: readonly (readonly string[])[];
  /** The first of these variables that is set gives the heap, unless an option does. A bare number is in megabytes. */
  readonly heap: readonly string[];
  /** True if the script appends `m` also to a size that has a unit. */
  readonly isHeapInMegabytes?: boolean;
}

export interface LaunchOptions {
  readonly words: readonly string[];
  /** The variables that count. */
  readonly sources: readonly string[];
  /** The one of them that gives the heap, if no option does. */
  readonly heapVariable: string | undefined;
}

export function launchOptions(
  { options, heap, isHeapInMegabytes }: JavaVariables,
  variables: Pick<ReadonlyMap<string, string>, 'get'>,
): LaunchOptions {
  const isSet = (name: string) => Boolean(variables.get(name));
  const sources = options.flatMap((names) => names.find(isSet) ?? []);
  const words = sources.flatMap((name) => variables.get(name)?.match(/[^ \t\n]+/g) ?? []);
  const heapVariable = words.some((word) => word.startsWith('-Xmx')) ? undefined : heap.find(isSet);
  if (heapVariable === undefined) return { words, sources, heapVariable };

  const size = variables.get(heapVariable) ?? '';
  const unit = isHeapInMegabytes || /^\d+$/.test(size) ? 'm' : '';

  return {
    words: [`-Xmx${size}${unit}`, ...words],
    sources: [...sources, heapVariable],
    heapVariable,
  };
}
