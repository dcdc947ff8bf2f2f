/**
 * Timeout labels and workload errors are part of the trace hash, which recordings store. So the trace keeps their
 * original wording, and reports show the current one.
 */

/** Each traced phrase with its replacement. */
const FORMER_PHRASES: readonly (readonly [string, string])[] = [
  ['no word from the client of a session', "no heartbeat from a session's client"],
  ['no word from a quorum', 'no response from a quorum'],
  ['no word on a client connection', 'no traffic on a client connection'],
  ['no notification of a vote', 'no vote notification'],
  ['no heartbeat of', 'no heartbeat from'],
  ['no contact to ZooKeeper', 'no contact with ZooKeeper'],
  ['fails: not read:', 'fails while reading:'],
];

export function inCurrentWording(sentence: string): string {
  return FORMER_PHRASES.reduce((result, [former, now]) => result.replace(former, now), sentence);
}
