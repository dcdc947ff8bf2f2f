/** Reads a course file: chapters with their lessons in order, and their texts in two languages. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { describeNodeKind, type ProblemSink, report } from '../../../core/plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  ScalarNode,
  SourceNode,
} from '../../../core/plugin/values/source.ts';
import { asList, checkKeys, entryOf, expectMap } from '../../../core/scenario/validate/shape.ts';
import { type CourseLesson, LESSON_LEVELS, type TitleText } from '../../../report/web/embedded.ts';

/** Title and description as parsed. Missing texts are filled in later from the lesson's file. */
export interface ParsedTexts {
  readonly en: Partial<TitleText>;
  readonly zh: Partial<TitleText>;
}

export interface ParsedLesson extends ParsedTexts {
  readonly file: ScalarNode;
  readonly level: CourseLesson['level'];
  readonly steps: readonly MapEntry[];
}

export interface ParsedCourse extends ParsedTexts {
  readonly chapters: readonly (ParsedTexts & { readonly lessons: readonly ParsedLesson[] })[];
}

const TEXT_KEYS = ['title', 'about'];

export function readCourse(root: SourceNode, reporter: ProblemSink): ParsedCourse | undefined {
  const what = msg`[course] a course`;
  const wanted = msg`[map-title-chapters] a map with \`title\` and \`chapters\``;
  const map = expectMap(root, what, reporter, wanted);
  if (!map) return undefined;
  checkKeys(map, [...TEXT_KEYS, 'zh', 'chapters'], what, reporter);
  requireKey(map, 'title', what, 'Distributed systems', reporter);
  const example = '[{ title: HDFS, lessons: [lab.yaml] }]';
  const listed = requireKey(map, 'chapters', what, example, reporter);
  const chapters = (listed ? asList(listed) : []).flatMap(
    (node) => readChapter(node, reporter) ?? [],
  );
  return { ...readTexts(map, [], reporter), chapters };
}

function readChapter(
  node: SourceNode,
  reporter: ProblemSink,
): ParsedCourse['chapters'][number] | undefined {
  const what = msg`[chapter] a chapter`;
  const wanted = msg`[map-title-lessons] a map with \`title\` and \`lessons\``;
  const map = expectMap(node, what, reporter, wanted);
  if (!map) return undefined;

  checkKeys(map, [...TEXT_KEYS, 'zh', ...LESSON_LEVELS], what, reporter);
  requireKey(map, 'title', what, 'HDFS', reporter);

  const lessons = LESSON_LEVELS.flatMap((level) => {
    const list = entryOf(map, level)?.value;
    return (list ? asList(list) : []).flatMap((item) => readLesson(item, level, reporter) ?? []);
  });
  return { ...readTexts(map, [], reporter), lessons };
}

function readLesson(
  node: SourceNode,
  level: ParsedLesson['level'],
  reporter: ProblemSink,
): ParsedLesson | undefined {
  if (node.kind === 'scalar') return { file: node, level, en: {}, zh: {}, steps: [] };

  const what = msg`[lesson] a lesson`;
  const map = expectMap(node, what, reporter, msg`[path-map-file] a path, or a map with \`file\``);
  if (!map) return undefined;

  checkKeys(map, ['file', ...TEXT_KEYS, 'zh'], what, reporter);
  const file = requireScalar(requireKey(map, 'file', what, 'lab.yaml', reporter), 'file', reporter);
  const texts = readTexts(map, ['steps'], reporter);
  const zh = entryOf(map, 'zh')?.value;
  const stepTitles = zh?.kind === 'map' ? entryOf(zh, 'steps')?.value : undefined;
  const entries = (stepTitles && expectMap(stepTitles, '`steps`', reporter))?.entries ?? [];
  const steps = entries.filter(({ key, value }) => requireScalar(value, key, reporter));
  return file && { ...texts, file, level, steps };
}

function readTexts(
  map: MapNode,
  extraZhKeys: readonly string[],
  reporter: ProblemSink,
): ParsedTexts {
  const node = entryOf(map, 'zh')?.value;
  const zh =
    node &&
    expectMap(node, '`zh`', reporter, msg`[map-title-about] a map with \`title\` and \`about\``);
  if (zh) checkKeys(zh, [...TEXT_KEYS, ...extraZhKeys], '`zh`', reporter);

  const wordingOf = (from: MapNode) =>
    Object.fromEntries(
      TEXT_KEYS.flatMap((key) => {
        const text = requireScalar(entryOf(from, key)?.value, key, reporter)?.text.trim();
        return text ? [[key, text]] : [];
      }),
    );

  return { en: wordingOf(map), zh: zh ? wordingOf(zh) : {} };
}

function requireKey(
  map: MapNode,
  key: string,
  where: Text,
  example: string,
  reporter: ProblemSink,
) {
  const node = entryOf(map, key)?.value;
  return node ?? report(reporter, 'language/missing-key', { where, key, example }, map.at);
}

function requireScalar(node: SourceNode | undefined, key: string, reporter: ProblemSink) {
  if (node === undefined || node.kind === 'scalar') return node;
  const parameters = {
    what: `\`${key}\``,
    wanted: msg`[string] a string`,
    got: describeNodeKind(node),
  };
  return report(reporter, 'language/wrong-shape', parameters, node.at);
}
