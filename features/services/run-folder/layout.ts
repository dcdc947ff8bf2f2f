/** The paths in the directory of a run with real processes. */

interface HostProgram {
  readonly host: string;
  readonly program: string;
}

export const SUMMARY_FILE = 'README.md';
export const PAGE_FILE = 'report.html';
export const SCENARIO_DIRECTORY = 'scenario.files';
/** Ends the name of each copy there. The run's marker is not enough to keep them from being run: uploads often drop hidden files. */
export const COPY_SUFFIX = '.txt';
export const RERUN_SCRIPT = 'rerun.sh';
/** Where that script saves the new run, relative to the current directory. */
export const RERUN_LOGS = 'rerun-logs';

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
