/** docs/course/troubles.md and its Chinese version: the known messages that have an exercise, with their causes. */

import { troublesWithExercises } from '../../cli/commands/troubles/log-lines.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import type { Trouble, TroubleCause } from '../../core/scenario/exercise.ts';
import { slugs } from '../site/slugs.ts';

interface Words {
  readonly title: string;
  readonly opening: string;
  readonly why: string;
  readonly cure: string;
  readonly exercise: string;
  readonly also: string;
}

const NOTE = '<!-- Generated from clusters/troubles by `npm run generate`; do not edit. -->';

const ENGLISH: Words = {
  title: 'Known troubles',
  opening: `Error messages of ZooKeeper, Hadoop and HBase, with their causes and fixes. \`quorate troubles\` finds
one by any part of its text. Each has an [exercise](exercises.md): \`quorate run clusters/EXERCISE.yaml\` shows the error,
and \`quorate practise EXERCISE\` lets you repair the cluster yourself. In a command, replace the
[words in capitals](exercises.md#find-troubles-in-a-log).`,
  why: 'Why',
  cure: 'Fix',
  exercise: 'Exercise',
  also: 'Also',
};

const CHINESE: Words = {
  title: '常见故障',
  opening: `ZooKeeper、Hadoop 和 HBase 的常见错误消息、原因和解决办法。\`quorate troubles\` 可以按消息的任意部分查找。
每条都有一个[练习](exercises.md)：\`quorate run clusters/练习名.yaml\` 重现故障，\`quorate practise 练习名\` 由你动手修复。一条消息有多种原因时，[英文版](troubles.md)列出其他原因和区分它们的命令。`,
  why: '原因',
  cure: '解决',
  exercise: '练习',
  also: '也可能是',
};

export const troublesPages: Readonly<Record<string, () => string>> = {
  'docs/course/troubles.md': () => page(ENGLISH, (trouble) => trouble),
  'docs/course/troubles.zh.md': () => page(CHINESE, (trouble) => trouble.zh ?? trouble),
};

type Texts = Pick<Trouble, 'reason' | 'cure' | 'causes'>;

function page(words: Words, textsOf: (trouble: Trouble) => Texts): string {
  const troubles = troublesWithExercises();
  const shared = sharedCauses(troubles.flatMap((trouble) => textsOf(trouble).causes ?? []));
  const sections = troubles.map((trouble) => {
    const { reason, cure, causes } = textsOf(trouble);
    const [message, ...others] = trouble.message.split('\n');
    return [
      `## ${message}`,
      '',
      ...others.map((one) => `- **${words.also}:** ${one}`),
      `- **${words.why}:** ${reason}`,
      ...(causes?.map((cause) => causeItem(cause, shared)) ?? [`- **${words.cure}:** ${cure}`]),
      `- **${words.exercise}:** \`${trouble.name}\``,
    ].join('\n');
  });
  if (shared.length > 0)
    sections.push('## Causes of several messages', ...shared.map(causeSection));
  return `# ${words.title}\n\n${NOTE}\n\n${words.opening}\n\n${sections.join('\n\n')}\n`;
}

function sharedCauses(all: readonly TroubleCause[]): TroubleCause[] {
  return groupBy(all, ({ id }) => id)
    .filter((uses) => uses.length > 1)
    .map((uses) => uses[0]!);
}

function causeItem(cause: TroubleCause, shared: readonly TroubleCause[]): string {
  const shown = cause.hasExercise ? ' The exercise shows this.' : '';
  return shared.some(({ id }) => id === cause.id)
    ? `  - [${cause.reason}](#${slugs()(cause.reason)})${shown}`
    : `  - ${cause.reason}${shown} ${checkAndFix(cause)}`;
}

function causeSection(cause: TroubleCause): string {
  return `### ${cause.reason}\n\n${checkAndFix(cause)}`;
}

function checkAndFix({ check, sign, cure }: TroubleCause): string {
  return `**Check** \`${check}\`: ${sign}. **Fix:** ${cure}`;
}
