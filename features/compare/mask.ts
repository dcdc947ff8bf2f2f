/** Masks the output that differs between any two runs of a command: dates, ids, ports and host names. */

import type { ClusterPlan } from '../../core/plugin/cluster-plan.ts';
import type { RealDefinition } from '../../core/plugin/real.ts';

/** Applied in order, after the plugins' masks and the host names. Each sees the result of the earlier ones. */
const MASKS: NonNullable<RealDefinition['masks']> = [
  [
    /\b((Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d([.,]\d+)?)?Z?/g,
    '<date>',
  ],
  [/\b[A-Z][a-z]{2} [A-Z][a-z]{2} +\d+ \d\d:\d\d:\d\d \S+ \d{4}/g, '<date>'],
  // In HTTP headers, as in `Tue, 05 Jan 2027 14:50:17 GMT`.
  [/\b[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d GMT/g, '<date>'],
  // Java's short date format, as in `1/5/26, 3:10:46 PM GMT`.
  [/\b\d+\/\d+\/\d\d,? \d+:\d\d:\d\d\s[AP]M \S+/g, '<date>'],
  [/\b[A-Z][a-z]{2} \d+, \d{4},? \d+:\d\d:\d\d\s[AP]M/g, '<date>'],
  [/\b[A-Z][a-z]{2} +\d+ \d\d:\d\d\b/g, '<date>'],
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, '<id>'],
  // `0x0` means none.
  [/\b0x(?!0\b)[\da-f]+\b|\b[\da-f]{32}\b|\b\d{10,}\b/g, '<id>'],
  // A Java identity hash code, as in `Object@1b6d3586`.
  [/@[\da-f]{5,8}\b|(?<=\.[A-Z][\w$]*)@[\da-f]+\b/g, '@<id>'],
  // Ports from 32000 to 60999, which covers Linux's default range of ephemeral ports.
  [/:(3[2-9]|[45]\d|60)\d{3}\b/g, ':<port>'],
  [/\b(process|pid) \d+/g, '$1 <pid>'],
  // A line of `jps` or `jps -l`.
  [/^\d+ (?=([a-z]\w*\.)*[A-Z]\w+$)/, '<pid> '],
  [/\b\d+(\.\d+)? ?(ms|milliseconds|seconds)\b/g, '<time>'],
  // Collapse spaces, since the widths of columns depend on the masked values.
  [/\s+/g, ' '],
];

export type OutputMask = (line: string, earlierLines?: readonly string[]) => string;

export function createOutputMask(
  { hosts }: ClusterPlan,
  plugins: readonly RealDefinition[],
): OutputMask {
  const names = hosts.flatMap(({ name, address }) => [name, address]);
  const escaped = names.map(RegExp.escape).sort((a, b) => b.length - a.length);
  const masks: typeof MASKS = [
    ...plugins.flatMap((plugin) => plugin.masks ?? []),
    [new RegExp(`\\b(${escaped.join('|')})\\b`, 'g'), '<host>'],
    ...MASKS,
  ];

  return (line, earlierLines = []) =>
    masks
      .filter(([, , after]) => after?.test(earlierLines.join('\n')) ?? true)
      .reduce((text, [pattern, shown]) => text.replace(pattern, shown), line)
      .trim();
}
