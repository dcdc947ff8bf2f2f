/** What `quorate practise` says beside the exercise, in its languages. */

export interface Texts {
  readonly how: string;
  solved(took: string, steps: number, hints: number): string;
  noMoreHints(file: string, line: number): string;
}

export type Language = 'en' | 'zh';

export const TEXTS: Readonly<Record<Language, Texts>> = {
  en: {
    how: 'Type commands as on a real host. :hint helps, :wait 10s lets time pass, :quit ends.',
    solved: (took, steps, hints) => `Solved in ${took}. Commands: ${steps}. Hints: ${hints}.`,
    noMoreHints: (file, line) =>
      `There are no more hints. The solution is in ${file}, from line ${line} on.`,
  },
  zh: {
    how: '像在真实主机上一样输入命令。:hint 给出提示,:wait 10s 让时间前进,:quit 结束。',
    solved: (took, steps, hints) => `完成!用时 ${took},命令 ${steps} 条,提示 ${hints} 条。`,
    noMoreHints: (file, line) => `没有更多提示了。答案在 ${file} 的第 ${line} 行以后。`,
  },
};

/** The language of the system, if there are texts in it. */
export function languageOf({ LC_ALL, LC_MESSAGES, LANG }: NodeJS.ProcessEnv): Language {
  return (LC_ALL || LC_MESSAGES || LANG || '').startsWith('zh') ? 'zh' : 'en';
}
