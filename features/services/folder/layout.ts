/** The paths in the directory of a run with real processes. */

interface HostProgram {
  readonly host: string;
  readonly program: string;
}

export const SUMMARY_FILE = 'README.md';
export const PAGE_FILE = 'report.html';
export const SCENARIO_DIRECTORY = 'scenario.files';

export const KEPT_PATH = {
  history: (workload: string) => `${workload}.history.json`,
  /** A separate file, because scripts take every event of `history` for a client's. */
  historyWithFaults: (workload: string) => `${workload}.jepsen.json`,
  log: ({ host, program }: HostProgram) => `${host}/${program}.log`,
  /** A member's `files`, as they were before its first start. */
  files: ({ host, program }: HostProgram) => `${host}/${program}.files`,
  /** `${{ dir }}` at the end of the run. */
  scratch: ({ host, program }: HostProgram) => `${host}/${program}.dir`,
  /** `${{ data }}` at the end of the run. */
  data: ({ host }: HostProgram) => `${host}/data`,
};
