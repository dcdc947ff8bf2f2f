/** Shows a command line, after the name of its host. */

import type { LessonLine } from '../../engine/protocol.ts';
import { useHostNames } from '../parts/host-names.ts';

export function LineText({ line: { host, text } }: { line: LessonLine }) {
  const names = useHostNames();
  return (
    <code class="line">
      {host !== undefined && <code class="at-host">{names.of(host)}</code>}
      {host === undefined ? text : ` ${text}`}
    </code>
  );
}
