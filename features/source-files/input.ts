/** The files at the path that the user names. Texts are read when they are first needed. */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import type { Facts, Text } from '../../core/base/errors/message.ts';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { ErrorCode } from '../../core/base/errors/table.ts';
import { configurationFormatOf, type DecodeResult } from '../../core/base/input/decode.ts';
import { type DiskListing, listFilesBelow } from '../../core/base/input/directory.ts';
import { readText } from '../../core/base/input/text.ts';
import { isGeneratedDirectory } from '../../core/base/output/directory.ts';
import { looksLikeOutput } from '../../core/base/output/marks.ts';
import { relativePath } from '../../core/base/util/paths.ts';
import { problem } from '../../core/plugin/values/problem.ts';
import type { Problem, Span } from '../../core/plugin/values/source.ts';
import { cachedFiles } from '../../core/scenario/load/cached-files.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import type { Files } from '../../core/scenario/load/files.ts';
import { syntheticSpan } from '../../core/scenario/load/plain.ts';
import { Sources } from '../../core/scenario/load/sources.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import { isMistypedUrl, isUrl, withoutCredentials } from './url.ts';

const MAX_FILES = 20_000;
/** Larger files are not read. The limit is well above the few megabytes of a large cluster's export. */
const MAX_FILE_BYTES = 20_000_000;
const VARIABLE_FILE = /\.env$/;
/** The import searches all of these, although most belong to other programs. */
const SEARCHED_FILE = /\.(sh|conf|ya?ml|json)$/;
const NO_FILES: DiskListing = {
  files: [],
  aliases: [],
  skipped: [],
  unreadable: [],
  isPlain: false,
};

/** Why the source cannot be imported. */
export interface ImportProblems {
  readonly problems: readonly Problem[];
  /** The text of each file, keyed by the file name that `problems` use. */
  readonly sources: ReadonlyMap<string, string>;
}

interface InputOptions extends Pick<Corrections, 'onlyStarted'> {
  readonly files?: Files | undefined;
  /** The directory to which the names of files in places are relative. */
  readonly cwd?: string;
  /** False leaves `paths` empty, for a reader that needs no search. */
  readonly listsFiles?: boolean;
}

export class ImportInput {
  /** The folder that the user named, or the parent of the named file. */
  readonly directory: string;
  /** Set if the user named a file. */
  readonly file: string | undefined;
  /** All files below `directory`; those nearer to the top come first. */
  readonly paths: readonly string[];
  /** Symbolic links to directories whose files are listed under another path. Use {@link below} to list them. */
  readonly aliases: readonly string[] = [];
  /** The folders whose files are not in `paths`, except those that Quorate has written. */
  readonly skipped: readonly string[] = [];
  /** Whether the folder has no links and nothing that was skipped. */
  readonly isPlain: boolean;
  /** Whether the import omits the daemons that no container starts. */
  readonly onlyStarted: boolean;
  readonly problems: Problem[] = [];
  readonly sources: Sources;
  /** The project's files that containers mount, also those that no reader asks for. */
  readonly mounted = new Set<string>();
  readonly #filesByUnlistedDirectory = new Map<string, readonly string[]>();
  /** Path -> why it cannot be read. */
  readonly #brokenLinks = new Map<string, string>();
  readonly #listedFiles: ReadonlySet<string>;
  #realDirectory: string | undefined;
  readonly #contents = new Map<string, DecodeResult | undefined>();

  /**
   * @param edited absolute path -> a text that is read instead of the file, which need not exist
   * @throws QuorateError import/no-such-path, import/too-many-files
   */
  constructor(
    readonly path: string,
    readonly edited: ReadonlyMap<string, string> = new Map(),
    {
      onlyStarted = false,
      files = cachedFiles(DISK_FILES),
      cwd = process.cwd(),
      listsFiles = !isUrl(path),
    }: InputOptions = {},
  ) {
    this.onlyStarted = onlyStarted;
    this.sources = new Sources(files, cwd, edited);
    this.file = namedFile(path);
    this.directory = this.file ? dirname(this.file) : resolve(path);

    const listing = listsFiles ? this.#list(this.directory) : NO_FILES;
    const newFiles = [...edited.keys()].filter((file) => !DISK_FILES.kindOf(file));
    this.paths = [...listing.files, ...newFiles];
    this.#listedFiles = new Set(listing.files);
    this.isPlain = listing.isPlain && newFiles.length === 0;
    if (this.file) return;

    if (this.paths.length > MAX_FILES)
      throw new QuorateError('import/too-many-files', { path, most: MAX_FILES });

    const unreadableDirectories = listing.unreadable.filter(
      (entry) => !this.#brokenLinks.has(entry.path),
    );
    this.aliases = listing.aliases;
    this.skipped = [...listing.skipped, ...unreadableDirectories.map((entry) => entry.path)];
  }

  /** The files of the folder that the user named. Empty if the user named a file. */
  get directoryFiles(): readonly string[] {
    return this.file ? [] : this.paths;
  }

  /** The file that the user named, or else the files of the folder whose names match. */
  candidates(name: RegExp): readonly string[] {
    return this.file ? [this.file] : this.paths.filter((path) => name.test(basename(path)));
  }

  /** The files below a folder, which may be outside of the input. */
  below(directory: string): readonly string[] {
    const listed = this.paths.filter((path) => path.startsWith(directory + sep));
    // A folder with several names is listed under one of them only.
    if (!this.isOutside(directory) && listed.length > 0) return listed;
    if (!this.#filesByUnlistedDirectory.has(directory))
      this.#filesByUnlistedDirectory.set(directory, this.#list(directory).files);
    return this.#filesByUnlistedDirectory.get(directory)!;
  }

  /** Broken links count as files, so that a source which needs one reports it. */
  #list(directory: string): DiskListing {
    const listing = listFilesBelow(directory, { maxFiles: MAX_FILES, skips: isOwnOutput });
    const { files, unreadable } = listing;
    const broken = unreadable.filter(({ path }) => path !== directory && !DISK_FILES.kindOf(path));
    for (const { path, why } of broken) this.#brokenLinks.set(path, why);
    return { ...listing, files: [...files, ...broken.map(({ path }) => path)] };
  }

  /** Resolves symbolic links. Keeps the path of a file that does not exist yet because a patch would create it. */
  realPathOf(path: string): string {
    // In a plain listing, only the directory itself can be behind a link.
    if (this.isPlain && this.#listedFiles.has(path)) {
      this.#realDirectory ??= realpathSync(this.directory);
      return join(this.#realDirectory, this.nameOf(path));
    }
    return existsSync(path) ? realpathSync(path) : path;
  }

  isOutside(path: string): boolean {
    return !(path + sep).startsWith(this.directory + sep);
  }

  /**
   * Returns a file's text, or undefined if the file is missing, too large or binary. An unreadable variable file is a
   * problem, since the import would silently lack its settings. In a searched file, invalid bytes are replaced.
   */
  text(path: string): string | undefined {
    const read = this.#read(path);
    if (!read || 'text' in read) return read?.text;
    if (this.#brokenLinks.has(path)) return undefined;
    if (VARIABLE_FILE.test(path)) return this.#reportUnreadable(path, read.why);
    return SEARCHED_FILE.test(path) && !isTooLarge(path) ? readText(path) : undefined;
  }

  /** The files that were read so far, if only to find out what they are. */
  get readPaths(): string[] {
    return [...this.sources.texts.keys()].map((name) => resolve(this.sources.cwd, name));
  }

  /** Returns the texts of all input files by name. A binary or oversized file is represented by its hash or size. */
  allTexts(): Map<string, string> {
    const hashOrSize = (path: string) => {
      const { size = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
      try {
        if (size > MAX_FILE_BYTES) return `${size} bytes`;
        return createHash('sha256').update(readFileSync(path)).digest('hex');
      } catch {
        return `${size} bytes that cannot be read`;
      }
    };

    return new Map(
      [...this.directoryFiles, ...this.readPaths, ...this.mounted].map((path) => [
        this.nameOf(path),
        this.text(path) ?? this.#brokenLinks.get(path) ?? hashOrSize(path),
      ]),
    );
  }

  /** Like {@link text}, but reports a problem if the file cannot be read. */
  readRequired(path: string): string | undefined {
    const read = this.#read(path);
    if (!read || 'text' in read) return read?.text;
    return this.#reportUnreadable(path, read.why);
  }

  #reportUnreadable(path: string, why: Text): undefined {
    return this.report(
      'input/unreadable',
      { path: this.nameOf(path), why },
      syntheticSpan(this.nameOf(path)),
    );
  }

  #read(path: string): DecodeResult | undefined {
    if (this.edited.has(path)) return { text: this.edited.get(path)! };
    const why = this.#brokenLinks.get(path);
    if (why) return { why };
    return this.#contents.getOrInsertComputed(path, () => this.#readFromDisk(path));
  }

  #readFromDisk(path: string): DecodeResult | undefined {
    if (this.sources.files.kindOf(path) !== 'file') return undefined;
    if (isTooLarge(path)) return { why: 'it is larger than 20 MB' };
    return this.sources.read(this.sources.nameOf(path), configurationFormatOf(path));
  }

  /** The span from an offset in a file to the end of its line. */
  at(path: string, offset = 0): Span {
    const text = this.text(path) ?? '';
    const lines = text.slice(0, offset).split('\n');
    const length = Math.max(1, /^.*/.exec(text.slice(offset, offset + 200))![0].length);
    const file = this.sources.nameOf(path);
    return { file, line: lines.length, column: lines.at(-1)!.length + 1, length };
  }

  report(code: ErrorCode, parameters: Facts, at: Span, hint?: Text): undefined {
    const reported = problem(code, parameters, at, hint);
    const key = JSON.stringify(reported);
    if (!this.problems.some((other) => JSON.stringify(other) === key)) this.problems.push(reported);
    return undefined;
  }

  reportUnsupported(field: string, why: string, at: Span, hint?: Text): void {
    this.report('import/unsupported-field', { field, why }, at, hint);
  }

  /** The path for messages: relative to the input folder. */
  nameOf(path: string): string {
    return relativePath(this.directory, path);
  }
}

function isTooLarge(path: string): boolean {
  return statSync(path).size > MAX_FILE_BYTES;
}

/**
 * Returns the absolute path if the user named a file, and undefined for a directory or a URL.
 * @throws QuorateError import/no-such-path, import/bad-url
 */
function namedFile(path: string): string | undefined {
  if (isUrl(path)) return undefined;

  const kind = DISK_FILES.kindOf(resolve(path));
  if (!kind && isMistypedUrl(path))
    throw new QuorateError('import/bad-url', { url: withoutCredentials(path) });
  if (!kind) throw new QuorateError('import/no-such-path', { path });

  return kind === 'file' ? resolve(path) : undefined;
}

/** Projects also call them `dockerfile`, `Dockerfile.base` or `base.Dockerfile`. */
export function isDockerfile(path: string): boolean {
  return /^dockerfile|\.dockerfile$/i.test(basename(path));
}

/**
 * Whether Quorate wrote this path. Its output must not be imported: the scenarios that `assess` saves contain modified
 * copies of the user's files, and reports mention host names.
 */
function isOwnOutput(path: string, kind: 'file' | 'directory'): boolean {
  return kind === 'file' ? looksLikeOutput(path) : isGeneratedDirectory(path);
}
