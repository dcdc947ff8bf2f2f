/** Which watches a strict run applies. */

export interface WatchProfile {
  /**
   * The checks that get the long watch:
   * - `after-fault`: each that has been true ever since the last fault;
   * - `while-impaired`: each that has not been false since the last fault or damage, unless the cluster is sound;
   * - `unreacted`: the same, however sound the cluster looks.
   */
  readonly longWatch: 'after-fault' | 'while-impaired' | 'unreacted';
  /** Whether the other checks get the short watch. */
  readonly hasShortWatch: boolean;
  /** Whether the commands that end a timeline are watched, if they only read. */
  readonly repeatsQueries: boolean;
}

export const FULL_WATCH: WatchProfile = {
  longWatch: 'unreacted',
  hasShortWatch: true,
  repeatsQueries: true,
};

/** A scenario with `fails` expects some check to stop holding, so only those that came too soon are watched. */
export const EXPECTED_FAILURE_WATCH: WatchProfile = {
  longWatch: 'after-fault',
  hasShortWatch: false,
  repeatsQueries: false,
};

/** Only a replay can give the long watch. So a run without replays demands it only while the cluster is impaired. */
export function withoutReplays(profile: WatchProfile): WatchProfile {
  const longWatch = profile.longWatch === 'unreacted' ? 'while-impaired' : profile.longWatch;
  return { ...profile, longWatch, repeatsQueries: false };
}
