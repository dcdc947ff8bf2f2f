/** The event kinds of the machine. `kernel/events.ts` declares their data. */

/** A power-loss event lists each file that lost data in its `awaits`, with this prefix. */
export const UNSYNCED_PREFIX = 'unsynced ';

/** A host's message to the timeline, outside the trace: a command has changed data that a daemon may depend on. */
export const DAEMON_DATA_CHANGED = 'daemon-data-changed';

/** A host's message to the timeline, outside the trace: the process with this pid has done more than read. */
export const PROCESS_ACTED = 'process-acted';
/** The tag of the message by which a host says that a command has shown something that ends by itself. */
export const SHOWED_TRANSIENT = 'showed-transient';

/** A note in the `awaits` of a command line's end: later commands of the terminal inherit something else. */
export const ENVIRONMENT_CHANGED = 'environment changed';

export const EVENT_KIND = {
  booted: 'host/booted',
  poweredOff: 'host/powered-off',
  started: 'process/started',
  exited: 'process/exited',
  stopped: 'process/stopped',
  continued: 'process/continued',
  state: 'role/state',
  timeout: 'process/timed-out',
  refused: 'process/refused',
  output: 'terminal/output',
  waits: 'terminal/waits',
  lineEnded: 'terminal/line-ended',
  edited: 'file/edited',
  answered: 'probe/answered',
  fired: 'fault/fired',
} as const;
