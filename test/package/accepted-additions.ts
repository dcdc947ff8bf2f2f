/** Additions that can break a program, but cannot be avoided. The paths are those that `surface.long.test.ts` prints. */

type PathsByReason = Readonly<Record<string, readonly string[]>>;

/** By the release that they follow. */
export const ACCEPTED_ADDITIONS: Readonly<Record<string, PathsByReason>> = {
  '0.1.8': {
    'a report has strict level 5 only if the user has selected it': [
      'JSON of run: .scenarios [] .strictLevel 5',
      'quorate/reporter type ReporterFactory () .onScenarioEnd (1) .strictLevel 5',
    ],
    'a workload has this allowance only if the user has passed it': [
      'quorate/plugin value modelWorkload () .model .allow [] "dirty-reads"',
    ],
  },
};
