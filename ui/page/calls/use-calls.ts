/** Loads the calls of a run or a lab when a tab first needs them. */

import { useEffect, useState } from 'preact/hooks';
import type { RunCalls } from '../../engine/protocol.ts';

export interface LoadedCalls {
  /** Both are undefined until the first load has finished. */
  readonly calls?: RunCalls;
  readonly error?: Error;
}

/**
 * @param version changes whenever the calls must be loaded again. Until then, the earlier ones are returned, so that
 * the diagram of a lab does not flicker after each command.
 */
export function useCalls(
  load: () => Promise<RunCalls>,
  version: unknown,
  isNeeded: boolean,
): LoadedCalls {
  const [loaded, setLoaded] = useState<LoadedCalls & { readonly version?: unknown }>({});
  useEffect(() => {
    if (!isNeeded || (loaded.calls && loaded.version === version)) return;

    let isCurrent = true;
    load().then(
      (calls) => {
        if (isCurrent) setLoaded({ calls, version });
      },
      (error: Error) => {
        if (isCurrent) setLoaded({ error });
      },
    );

    return () => {
      isCurrent = false;
    };
  }, [version, isNeeded]);
  return loaded;
}
