/**
 * Loads scenario paths, any of which may be a course file or a folder with a `course.yaml`.
 * A course expands to the files of its lessons.
 */

import { basename, dirname, join, relative, resolve } from 'node:path';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { type ProblemSink, report } from '../../../core/plugin/values/problem.ts';
import type { Problem, ScalarNode } from '../../../core/plugin/values/source.ts';
import { lessonSections } from '../../../core/scenario/lesson.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import { Sources } from '../../../core/scenario/load/sources.ts';
import { allSteps } from '../../../core/scenario/model.ts';
import type { Course, CourseLesson, LocalizedTitle } from '../../../report/web/embedded.ts';
import { type LoadedFiles, type LoadOptions, loadProject } from '../../project/load-project.ts';
import type { ParsedCourse } from './read-course.ts';
import { type ParsedLesson, type ParsedTexts, readCourse } from './read-course.ts';

export interface LoadedCourse {
  /** Includes the sources and problems of the course files. */
  readonly loaded: LoadedFiles;
  /** The first course, without lessons that failed to load. */
  readonly course: Course | undefined;
  readonly courseFiles: readonly string[];
}

/** The file of each lesson, or undefined if it does not exist. */
type LessonFiles = ReadonlyMap<ParsedLesson, string | undefined>;

export async function loadCourse(
  paths: readonly string[],
  options: LoadOptions,
): Promise<LoadedCourse> {
  const sources = new Sources(DISK_FILES, options.cwd ?? process.cwd());
  const roots = paths.length === 0 ? ['.'] : paths;
  const texts = new Map(roots.flatMap((path) => courseAt(path, sources)));
  const courseFiles = [...texts.keys()];

  if (texts.size === 0) {
    return { loaded: await loadProject(paths, options), course: undefined, courseFiles };
  }

  const problems: Problem[] = [];
  const reporter: ProblemSink = { problem: (problem) => problems.push(problem) };
  const courses = [...texts].flatMap(([name, text]) => parseCourse(name, text, reporter) ?? []);
  const files = resolveLessonFiles(courses, sources, reporter);
  const scenarioPaths = [
    ...roots.filter((path) => !texts.has(sources.nameOf(path))),
    ...[...files.values()].filter((file) => file !== undefined),
  ];

  // Skip loading if there are no paths, since the loader would default to the current folder.
  const loaded = await loadProject(scenarioPaths, {
    ...options,
    stopped: () => scenarioPaths.length === 0,
  });
  // Only the first course is used, but the problems of all are reported.
  const [course] = courses.map((parsed) => buildCourse(parsed, files, loaded, reporter));

  problems.sort(({ at: a }, { at: b }) => a.line - b.line || a.column - b.column);
  const isEmptyBecauseInvalid = scenarioPaths.length === 0 && problems.length > 0;
  if (!isEmptyBecauseInvalid) problems.push(...loaded.problems);

  const sourceTexts = new Map([...loaded.sources, ...texts]);
  return { loaded: { ...loaded, sources: sourceTexts, problems }, course, courseFiles };
}

function parseCourse(name: string, text: string, reporter: ProblemSink): ParsedCourse | undefined {
  const { root, problems } = readYaml(name, text);
  for (const problem of problems) reporter.problem(problem);
  return root && readCourse(root, reporter);
}

function buildCourse(
  course: ParsedCourse,
  files: LessonFiles,
  loaded: LoadedFiles,
  reporter: ProblemSink,
): Course {
  const chapters = course.chapters.map((chapter) => ({
    ...withDefaultTexts(chapter),
    lessons: chapter.lessons.flatMap(
      (lesson) => buildLesson(lesson, files.get(lesson), loaded, reporter) ?? [],
    ),
  }));
  return { ...withDefaultTexts(course), chapters };
}

/** Returns the file name and text if the path refers to a course. */
function courseAt(path: string, sources: Sources): [string, string][] {
  const isDirectory = DISK_FILES.kindOf(resolve(sources.cwd, path)) === 'directory';
  const name = sources.nameOf(isDirectory ? join(path, 'course.yaml') : path);
  const read = sources.read(name);
  if (!read || !('text' in read)) return [];
  const hasTopLevelKey = (keys: string) =>
    new RegExp(`^["']?(${keys})["']?\\s*:`, 'm').test(read.text);
  if (hasTopLevelKey('timeline|hosts|cluster|extends|steps')) return [];
  // A `course.yaml` given by its path is a course. Other files need `chapters`, as they may belong to another tool.
  const isCourse = hasTopLevelKey('chapters') || (!isDirectory && basename(name) === 'course.yaml');
  return isCourse ? [[name, read.text]] : [];
}

function resolveLessonFiles(
  courses: readonly ParsedCourse[],
  sources: Sources,
  reporter: ProblemSink,
): LessonFiles {
  const lessons = courses
    .flatMap((course) => course.chapters)
    .flatMap((chapter) => chapter.lessons);
  return new Map(
    lessons.map((lesson) => [lesson, resolveLessonFile(lesson.file, sources, reporter)]),
  );
}

function resolveLessonFile(
  { text, at }: ScalarNode,
  sources: Sources,
  reporter: ProblemSink,
): string | undefined {
  const name = sources.resolveFrom(at.file, toPosixPath(text));
  const path = resolve(sources.cwd, name);
  if (DISK_FILES.kindOf(path) === 'file') return name;

  const courseDirectory = sources.directoryOf(at.file);
  const searchDirectory =
    DISK_FILES.kindOf(dirname(path)) === 'directory' ? dirname(path) : courseDirectory;
  const { files } = DISK_FILES.listRecursively(searchDirectory);
  const yamlFiles = files.filter((file) => /\.ya?ml$/.test(file));
  const names = yamlFiles.map((file) => toPosixPath(relative(courseDirectory, file)));
  return report(reporter, 'course/no-such-lesson', { path: text }, at, didYouMean(text, names));
}

/** Returns undefined if the lesson's file is invalid; the scenario loader reports that. */
function buildLesson(
  lesson: ParsedLesson,
  file: string | undefined,
  { scenarios, clusters }: LoadedFiles,
  reporter: ProblemSink,
): CourseLesson | undefined {
  const scenario = scenarios.find((scenarioModel) => scenarioModel.file === file);
  const model = scenario ?? clusters.find((cluster) => cluster.file === file);
  if (!model) return undefined;

  const { exercise, timeline = [] } = scenario ?? {};
  const stepNames = allSteps(timeline).flatMap(({ name }) => name ?? []);
  for (const { key, keyAt } of lesson.steps) {
    if (stepNames.includes(key)) continue;
    const parameters = { name: key, file: model.file };
    report(reporter, 'course/no-such-step', parameters, keyAt, didYouMean(key, stepNames));
  }

  const fileKind = scenario ? 'scenario' : 'cluster';
  const sections = lessonSections(timeline);
  return {
    // An exercise is titled by its task, since its name would reveal the answer.
    ...withDefaultTexts(lesson, exercise?.task ?? model.name, exercise?.zh?.task),
    file: model.file,
    kind: exercise ? 'exercise' : fileKind,
    lessonStart: sections[0]?.path,
    level: lesson.level,
    message: exercise?.message?.split('\n')[0],
    steps: Object.fromEntries([
      ...sections.flatMap(({ name, zh }) => (name && zh.name ? [[name, zh.name]] : [])),
      ...lesson.steps.map(({ key, value }) => [key, (value as ScalarNode).text]),
    ]),
  };
}

function withDefaultTexts({ en, zh }: ParsedTexts, title = '', inChinese?: string): LocalizedTitle {
  return {
    en: { title: en.title ?? title, about: en.about },
    zh: { title: zh.title ?? en.title ?? inChinese ?? title, about: zh.about ?? en.about },
  };
}
