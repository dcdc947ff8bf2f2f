/** The page in Chinese: its own texts, the messages of the simulator, and the course that is shipped. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { msg } from '../../../../core/base/errors/message.ts';
import { ERRORS } from '../../../../core/base/errors/table.ts';
import { describeNodeKind, problem } from '../../../../core/plugin/values/problem.ts';
import { WARNINGS_AND_NOTES } from '../../../../core/rules/catalogue.ts';
import { LESSON_LEVELS } from '../../../../report/web/embedded.ts';
import { language, t, translate, translateField } from '../../../../ui/page/language/language.ts';
import { ERRORS as CHINESE_ERRORS } from '../../../../ui/page/language/zh/errors.ts';
import { PAGE } from '../../../../ui/page/language/zh/page.ts';

const HAN = /\p{Script=Han}/u;

function inChinese(): void {
  language.set('zh');
  onTestFinished(() => language.set('en'));
}

test('each Chinese text is used, and has the values of its English one', () => {
  const files = globSync('ui/page/**/*.{ts,tsx}', { ignore: '**/zh/*.ts' });
  const code = files.map((file) => readFileSync(file, 'utf8')).join('');
  const names = (text: string) => text.match(/\{\w+\}/g)?.sort();
  for (const [english, chinese] of Object.entries(PAGE)) {
    expect(code.includes(`'${english}'`), english).toBe(true);
    expect(names(chinese), english).toEqual(names(english));
  }
});

test('a translated error uses only the facts of its English texts', () => {
  const names = (texts: readonly string[]) =>
    texts
      .join()
      .replaceAll('{%', '{')
      .match(/\{\w+\}/g) ?? [];
  for (const [code, texts] of Object.entries(CHINESE_ERRORS)) {
    const { message, hint } = WARNINGS_AND_NOTES[code] ?? ERRORS[code as keyof typeof ERRORS];
    expect(names([message, hint]), code).toEqual(expect.arrayContaining(names(texts)));
  }
});

test('a message is translated by its code and facts, whatever its English', () => {
  const reworded = msg`[did-you-mean] perhaps ${'{1}$&'}`;
  expect(translate(reworded)).toBe('perhaps {1}$&');
  inChinese();
  expect(translate(reworded)).toBe('你是指 `{1}$&` 吗？');
  expect(translate(msg`[job] runs job ${3}`)).toBe('runs job 3');
  expect(t('Download {file}', { file: '{file}$&' })).toBe('下载 {file}$&');
});

test('a problem is translated after a trip through JSON, and stays English without its messages', () => {
  inChinese();
  const at = { file: 'a.yaml', line: 1, column: 1, length: 1 };
  const created = problem(
    'yaml/bad-key',
    { got: describeNodeKind({ kind: 'list', items: [], at }) },
    at,
  );
  const stored: typeof created = JSON.parse(JSON.stringify(created));
  expect(translateField(stored, 'message')).toBe('键必须是字符串，不能是列表');
  expect(translateField({ ...stored, message: 'changed' }, 'message')).toBe('changed');
  const { messages: _, ...old } = stored;
  expect(translateField(old, 'message')).toBe(created.message);
});

test('the built-in course has all its texts in Chinese', () => {
  const course = parse(readFileSync('clusters/course.yaml', 'utf8'));
  const lessons = LESSON_LEVELS.flatMap((level) =>
    course.chapters.flatMap((chapter: never) => chapter[level]),
  );
  for (const { title, zh } of [course, ...lessons]) expect(zh.title, title).toMatch(HAN);
  for (const { about, zh } of [course, ...course.chapters, ...lessons]) {
    if (about) expect(zh.about, about).toMatch(HAN);
  }
});
