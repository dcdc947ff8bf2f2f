/** The balancer moves regions at any time. A move closes its region for a moment, which clients sit out. */

/** A region that stays closed for longer has a problem. */
export const ROUTINE_MOVE_MS = 5_000;

/** What the view `row` returns on the server that has just closed the row's region for a move. */
export const MOVING = 'moving';
