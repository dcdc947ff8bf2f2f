/** Hints on how useful an event is in an explanation of causes. */
export interface EventHints {
  /**
   * Long chains of causes keep events that teach `much` (a lock lost, a service fenced) and first
   * omit `little` (an edit sent, a packet written).
   */
  readonly teaches?: 'much' | 'little';
  /**
   * The field that names what the process now holds, such as a session. To wait for it is to wait
   * for this process.
   */
  readonly holds?: string;
  /** The field that names a session which is over now. The locks of that session end with it. */
  readonly ends?: string;
}
