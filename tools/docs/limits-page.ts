/** docs/reference/limits.md: the limits of sizes and of runs, from their tables. */

import { CALL_LOG_LIMITS, SIZE_LIMITS } from '../../core/base/errors/limits.ts';
import { LIMITS_OPTIONS } from '../../core/scenario/validate/sections.ts';

export function limitsPage(): string {
  const sizes = Object.values(SIZE_LIMITS).map(
    ({ most, of }) => `| ${most.toLocaleString('en-US')} | ${of} |`,
  );
  const ofRun = Object.entries(LIMITS_OPTIONS).map(
    ([key, type]) => `| ${type.default} | ${type.about} | \`limits.${key}\` in the cluster file |`,
  );
  const kept = (limit: keyof typeof CALL_LOG_LIMITS) =>
    CALL_LOG_LIMITS[limit].toLocaleString('en-US');
  return `<!-- Generated from core/base/errors/limits.ts by \`npm run generate\`; do not edit. -->

# Limits

## Fixed limits

Quorate rejects larger input immediately, with a message that names the limit. For a scenario or a flag, the
exit status is 2. A command on a simulated host fails with \`not modelled\`, and the run continues. A host that
has too many events at the same virtual time ends the run.

| Maximum | Limit on |
|--:|---|
${sizes.join('\n')}

## Limits that you can change

A run that reaches one of these ends with exit status 3.

| Default | Meaning | Setting |
|--:|---|---|
${ofRun.join('\n')}
| none | the wall-clock time of a run | \`--timeout\` |
| 10 | the wall-clock seconds that a program may take for one event | \`QUORATE_WATCHDOG_SECONDS\` |
| 2048 | the heap size of a thread, in MB | \`QUORATE_MEMORY_MB\` |

## The call log

Each host keeps the latest entries of [the call log](calls.md#the-call-log), and all pending calls. In a cluster of more
than ${kept('hosts')} hosts, the first three limits shrink, so that the total stays the same.

| Kept | Entries |
|--:|---|
| ${kept('answered')} | answered calls and watch events |
| ${kept('failed')} | failed calls |
| ${kept('events')} | source lines of your plugins' events |
| ${kept('prints')} | calls of \`console.log\` and similar methods |
`;
}
