/** The paths of steps: `1`, `2.1` and so on in the user's timeline, and `0.1`, `0.2` in the cluster's setup. */

export const SETUP_PATH = '0';

/** The path of each setup step begins with this. */
export const SETUP_PREFIX = `${SETUP_PATH}.`;

/** Whether this is the path of the cluster's setup, or of a step in it. */
export function isSetupPath(path: string): boolean {
  return path.startsWith(SETUP_PATH);
}

/** The path of all steps of `eventually`. */
export const GOALS_PATH = 'end';
