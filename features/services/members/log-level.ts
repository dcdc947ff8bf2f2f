/** Reads the level of a log line in the common formats. */

export type LogLevel = 'error' | 'warning' | 'info';

const LEVELS: readonly (readonly [LogLevel, RegExp])[] = [
  ['error', /^(e|f|err|error|erro|fatal|fata|ftl|crit|critical|severe|panic|emerg|alert|[56]0)$/i],
  ['warning', /^(w|wrn|warn|warning|40)$/i],
  ['info', /^(i|d|inf|info|log|note|notice|system|dbg|debug|debu|trc|trace|[123]0)$/i],
];

/** Each captures a word that may be a level. The first that is one counts, since a message may name others. */
const PLACES = [
  // JSON, where MongoDB has `s` and pino has numbers, and logfmt.
  /"(?:level|lvl|severity|levelname|log\.level|s)" *: *"?(\w+)/g,
  /(?:^|\s)(?:level|lvl|severity)="?(\w+)/g,
  // glog: `E0110 12:00:00.000000`.
  /^([IWEF])\d{4} \d/g,
  // `[ERR]`, `[error]`, `WARN`, `FATAL:`.
  /\[ *([a-z]{3,8}) *\]|\b([A-Z]{3,8})\b/gi,
];

/** A level comes before the message. */
const MAX_PREFIX_LENGTH = 120;

/** Undefined if the line shows none. */
export function levelOf(line: string): LogLevel | undefined {
  for (const place of PLACES) {
    const searched = place === PLACES.at(-1) ? line.slice(0, MAX_PREFIX_LENGTH) : line;
    for (const [, marked, bare] of searched.matchAll(place)) {
      // In a sentence, "error" is just a word.
      if (bare !== undefined && bare !== bare.toUpperCase()) continue;

      const level = LEVELS.find(([, names]) => names.test(marked ?? bare!));
      if (level) return level[0];
    }
  }
  return undefined;
}
