/** The event kinds of the machine, and their data. */

/** A power-loss event lists each file that lost data in its `awaits`, with this prefix. */
export const UNSYNCED_PREFIX = 'unsynced ';

/** A host's message to the timeline, outside the trace: a command has changed data that a daemon may depend on. */
export const DAEMON_DATA_CHANGED = 'daemon-data-changed';

/** A host's message to the timeline, outside the trace: the process with this pid has done more than read. */
export const PROCESS_ACTED = 'process-acted';

export const EVENT_KIND = {
  /** `{}`: powered on and disk mounted; no process runs yet. */
  booted: 'host/booted',
  /** `{}`: power loss. The exit events of the processes precede it. */
  poweredOff: 'host/powered-off',
  /** `{ program, role, jvm, ppid, argv, terminal }`; only a terminal's shell has `terminal`. */
  started: 'process/started',
  /** `{ program, code, signal }`; `signal` is `POWER` after a power loss. */
  exited: 'process/exited',
  stopped: 'process/stopped',
  continued: 'process/continued',
  /** `{ role, state, rank }` */
  state: 'role/state',
  /** `{ label, key, ms }`: a time-out expired. Its cause is the event that armed it. */
  timeout: 'process/timed-out',
  /** `{ name, terminal, harm? }`: a program rejected an unmodelled feature. `terminal` is empty for a daemon. */
  refused: 'process/refused',
  /** `{ terminal, id, stream, text }`: output, or a typed line (`typed`) with its `prompt`. */
  output: 'terminal/output',
  /** `{ terminal, id, program }`: a program is blocked waiting for keyboard input. */
  waits: 'terminal/waits',
  /** `{ terminal, id, code, prompt }`: a command line finished. `prompt` is set if the shell still runs. */
  lineEnded: 'terminal/line-ended',
  /** `{ id, path, error }`: a file was saved in an editor. */
  edited: 'file/edited',
  /** `{ id, answer }`: a probe returned its first answer, or a changed answer. */
  answered: 'probe/answered',
  /** `{ id }`: an armed fault fired. */
  fired: 'fault/fired',
} as const;
