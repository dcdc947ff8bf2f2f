/** docs/course/troubles.md and its Chinese version: the known messages that have an exercise, with their causes. */

import { troublesWithExercises } from '../../cli/commands/troubles/log-lines.ts';
import type { Trouble, TroubleCause } from '../../core/scenario/exercise.ts';

interface Words {
  readonly title: string;
  readonly opening: string;
  readonly why: string;
  readonly cure: string;
  readonly see: string;
  readonly practise: string;
  readonly also: string;
}

const NOTE = '<!-- Generated from clusters/troubles by `npm run generate`; do not edit. -->';

const ENGLISH: Words = {
  title: 'Known troubles',
  opening: `Error messages of ZooKeeper, Hadoop and HBase, with their causes and fixes. \`quorate troubles\` finds
one by any part of its text. Each has a scenario that shows it, and an
[exercise](exercises.md) in which you repair the cluster yourself. In a command, replace the
[words in capitals](exercises.md#find-troubles-in-a-log).`,
  why: 'Why',
  cure: 'Fix',
  see: 'See it',
  practise: 'Practise',
  also: 'Also',
};

const CHINESE: Words = {
  title: '常见故障',
  opening: `ZooKeeper、Hadoop 和 HBase 的常见错误消息、原因和解决办法。\`quorate troubles\` 可以按消息的任意部分查找。
每条都有一个重现它的场景,以及一个由你动手修复的[练习](exercises.md)。一条消息有多种原因时，[英文版](troubles.md)列出其他原因和区分它们的命令。`,
  why: '原因',
  cure: '解决',
  see: '重现',
  practise: '练习',
  also: '也可能是',
};

export const troublesPages: Readonly<Record<string, () => string>> = {
  'docs/course/troubles.md': () => page(ENGLISH, (trouble) => trouble),
  'docs/course/troubles.zh.md': () => page(CHINESE, (trouble) => trouble.zh ?? trouble),
};

type Texts = Pick<Trouble, 'reason' | 'cure' | 'causes'>;

function page(words: Words, textsOf: (trouble: Trouble) => Texts): string {
  const sections = troublesWithExercises().map((trouble) => {
    const { reason, cure, causes } = textsOf(trouble);
    const [message, ...others] = trouble.message.split('\n');
    return [
      `## ${message}`,
      '',
      ...others.map((one) => `- **${words.also}:** ${one}`),
      `- **${words.why}:** ${reason}`,
      ...(causes?.map(causeItem) ?? [`- **${words.cure}:** ${cure}`]),
      `- **${words.see}:** \`quorate run clusters/${trouble.name}.yaml\``,
      `- **${words.practise}:** \`quorate practise ${trouble.name}\``,
    ].join('\n');
  });
  return `# ${words.title}\n\n${NOTE}\n\n${words.opening}\n\n${sections.join('\n\n')}\n`;
}

function causeItem({ reason, check, sign, cure, hasExercise }: TroubleCause): string {
  const shown = hasExercise ? ' The exercise shows this.' : '';
  return `  - ${reason}${shown} **Check** \`${check}\`: ${sign}. **Fix:** ${cure}`;
}
