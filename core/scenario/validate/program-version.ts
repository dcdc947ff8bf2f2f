/** Reads the `version` of a program: the command that prints it, and the oldest one that will do. */

import { msg } from '../../base/errors/message.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { createMapType } from './program-types.ts';
import { entryOf } from './shape.ts';

const VERSION = /^\d+(\.\d+){0,2}$/;

export const versionType = createMapType('`version`', {
  command: t.text({ about: 'a command line that prints the version' }),
  'at-least': t.text({ about: 'the oldest version that works, such as `3.4`', optional: true }),
});

export function checkOldestVersion(program: MapNode, reporter: ProblemSink): void {
  const version = entryOf(program, 'version')?.value;
  const oldest = version?.kind === 'map' ? entryOf(version, 'at-least')?.value : undefined;
  if (oldest?.kind !== 'scalar' || VERSION.test(oldest.text)) return;

  const wanted = msg`[version-number] a version such as \`3.4\` or \`6.2.1\``;
  const facts = { what: '`at-least`', wanted, got: `\`${oldest.text}\`` };
  report(reporter, 'language/wrong-shape', facts, oldest.at);
}
