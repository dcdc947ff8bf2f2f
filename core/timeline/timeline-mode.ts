/** What a timeline needs to know about the mode of its run: simulated, real, served or interactive. */

export interface TimelineMode {
  /** False if the run goes on until it is stopped. It then has no time limit, and its monitors stay open. */
  readonly endsWithTimeline: boolean;
  /** How late a step with `at` may begin. */
  readonly slackUs: number;
  /** Whether checks can be recorded before and after their step. This needs checks without slack. */
  readonly canWatchChecks: boolean;
  /** Whether the cluster's `restart-times` can be imposed on its daemons. */
  readonly appliesRestartTimes: boolean;
  /** Set if waiting takes wall-clock time. A command is then killed this long after its limit. */
  readonly commandGraceUs?: number;
  /** Turns the output of commands into what a terminal shows of it. */
  readonly onScreen?: (output: string) => string;
}
