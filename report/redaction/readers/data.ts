/** Finds the secrets in nested data: a parsed YAML file, a loaded model or parameters. A field's name tells its format. */

import { posix } from 'node:path';
import type { FormatReaders, SecretCandidate } from './candidate.ts';
import { inKeyFile, isKeyFileName, keyFilesNamedIn } from './key-files.ts';
import { MappedText, toMappedText } from './mapped-text.ts';
import { commandLineOf } from './program-commands.ts';
import { inArguments } from './program-options.ts';
import { inServiceFile } from './service-files.ts';
import { asSecret, evidenceFromName, inSetting, looksRandom } from './settings.ts';
import { inScriptStdin } from './shell.ts';

type Fields = Readonly<Record<string, unknown>>;

const TITLE_FIELDS = ['name', 'title', 'goal', 'tags', 'file'];
/** Fields that repeat a step's text. They are skipped, because they may be truncated in the middle of a value. */
const STEP_TITLE_FIELDS = ['title', 'subject'];
const CLUSTER_FIELDS = ['programs', 'hosts'];
const CONTENT_FIELDS = ['content', 'append'];
/**
 * The keys under these fields are user-chosen names rather than settings, so a host called `secret` marks no secret.
 */
const NAMING_FIELDS = ['hosts', 'roles', 'programs', 'services', 'secrets'];

/** Whether the whole file is a secret, going by its name. */
export function isSecretFile(name: string, text: string): boolean {
  return /(secret|passw)[^/]*$/i.test(name) && !text.startsWith('#!');
}

/**
 * Walks data without a schema, and recognizes steps, programs and files by their fields. Where two fields are tried, as
 * in `step.run ?? step.text`, the same thing has one name in YAML and another in the loaded model.
 *
 * The `field` parameters hold the key under which a value was found, and list items inherit their list's key. It is ''
 * if there is no key, or if the key must not mark the value as a secret.
 */
export class DataReader {
  /** The words in the names of hosts, roles, files and properties. */
  readonly names = new Set<string>();

  /** The words in the names of scenarios and steps. */
  private readonly titleWords = new Set<string>();
  private readonly candidates: SecretCandidate[][] = [];
  /** Objects that were already scanned. Hosts and matrix cells share most of theirs, so this saves repeated work. */
  private readonly visited = new Set<unknown>();
  private readonly keywordCache = new Map<string, boolean>();
  private readonly fieldsByText = new Map<string, Set<string>>();
  private readonly files: { path: string; text: MappedText }[] = [];
  /** The values of settings such as `ssl.keyStore.passwordPath`. */
  private readonly secretPaths = new Set<string>();
  /** The `files` of real processes, and the base names that options such as `--keyFile` give. */
  private readonly serviceFiles: { path: string; text: MappedText }[] = [];
  private readonly keyFileNames = new Set<string>();

  constructor(private readonly read: FormatReaders) {}

  /**
   * @param data strings or `MappedText`s in any nesting. A `Map` of strings maps file names to contents
   * @param comments the text around the data
   */
  find(data: unknown, comments: readonly MappedText[] = []): SecretCandidate[] {
    this.visit('', data);
    for (const comment of comments) this.candidates.push(this.read.text(comment));
    for (const { path, text } of this.files)
      if (this.secretPaths.has(path) || isSecretFile(path, text.text))
        this.candidates.push(asSecret(text, 'named'));
    for (const { path, text } of this.serviceFiles)
      if (isKeyFileName(path) || this.keyFileNames.has(posix.basename(path)))
        this.candidates.push(inKeyFile(text));
    // A comment may quote a title such as `wrong password: reconnect`, whose words are not secrets.
    return this.candidates
      .flat()
      .filter(({ value, evidence }) => evidence !== 'prose' || !this.titleWords.has(value.text));
  }

  private visit(field: string, value: unknown): void {
    if (typeof value === 'string' || value instanceof MappedText) this.visitText(field, value);
    else if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return;
    else if (Array.isArray(value) && this.isSuspect(field)) this.visitSecrets(field, value);
    else if (!this.visited.has(value)) this.visitCollection(field, value);
  }

  private visitCollection(field: string, collection: object): void {
    this.visited.add(collection);
    if (Array.isArray(collection)) for (const item of collection) this.visit(field, item);
    else if (collection instanceof Map) this.visitMap(collection);
    else this.visitRecord(field, collection as Fields);
  }

  private visitMap(map: ReadonlyMap<unknown, unknown>): void {
    for (const [name, item] of map) {
      if (typeof item === 'string') this.visitFile(String(name), item);
      else this.visit('', item);
    }
  }

  /**
   * Scans a list under a secret name, such as `password: [a, b]` in a matrix: each string is a value of that setting.
   * The exception is `secrets`, under which a Compose file lists only the names of secrets.
   */
  private visitSecrets(field: string, items: readonly unknown[]): void {
    for (const item of items)
      this.visit(field !== 'secrets' && toMappedText(item) ? field : '', item);
  }

  private visitRecord(parent: string, record: Fields): void {
    this.addNames(record);
    this.visitProgram(record);
    if (parent === 'files') this.visitServiceFiles(record);
    // Under `secrets`, a cluster lists values, whereas a Compose file lists names.
    if (CLUSTER_FIELDS.some((field) => field in record))
      for (const item of [record.secrets].flat())
        if (toMappedText(item)) this.visit('secret', item);

    const scannedFields = [...this.visitStep(record), ...this.visitHostFile(record)];
    const [key, value] = [toMappedText(record.name ?? record.key), toMappedText(record.value)];
    // Kubernetes variables and daemon properties are listed as records with a `name` or `key`, and a `value`.
    if (key && value) this.candidates.push(inSetting(key.text, value));
    // For a parameter with a secret name, the value to mask is its `default`.
    if (this.isSuspect(parent)) this.visit(parent, record.default);

    const hasSettings = !NAMING_FIELDS.includes(parent);
    for (const name in record) {
      if (scannedFields.includes(name)) continue;
      this.visit(hasSettings ? name : '', record[name]);
      if (this.hasKeyword(name)) this.followReference(name, record);
    }
  }

  /** A secret may be in the file, or in the other property, that a setting refers to. */
  private followReference(name: string, record: Fields): void {
    const text = toMappedText(record[name])?.text ?? '';
    if (/passw|secret/i.test(name)) this.secretPaths.add(text);
    const [, referencedKey] = /^\$\{(.+)\}$/.exec(text) ?? [];
    const referenced =
      referencedKey === undefined ? undefined : toMappedText(record[referencedKey]);
    if (referenced) this.candidates.push(inSetting(name, referenced));
  }

  /** Scans a step, in its YAML form or as a loaded model. Returns the fields that the caller should skip. */
  private visitStep(step: Fields): string[] {
    const [script, input] = [toMappedText(step.run ?? step.text), toMappedText(step.stdin)];
    if (script && input) this.candidates.push(inScriptStdin(script, input, this.read));
    const target = toMappedText([step.write ?? step.targets].flat()[0]);
    if (target) {
      const contents = Object(step.source ?? step) as Fields;
      for (const field of CONTENT_FIELDS)
        this.visitHostFile({ path: target, text: contents[field] });
      return [...CONTENT_FIELDS, 'source', ...STEP_TITLE_FIELDS];
    }
    if (typeof step.verb !== 'string') return [];
    if (step.verb !== 'run') return STEP_TITLE_FIELDS;

    this.visit('run', step.text);
    return ['text', ...STEP_TITLE_FIELDS];
  }

  /** Reads the `args` of a program, or of a `configure` step as it is written or as it is loaded. */
  private visitProgram(record: Fields): void {
    const line = commandLineOf(record);
    // The command's own options are read with the rest of its line.
    const commandWords = line?.matches(/\S+/dg).filter(({ text }) => !text.startsWith('-')) ?? [];
    this.noteKeyFiles(line);
    this.visitArguments(commandWords, record);
    if (line)
      for (const start of Object.values(record.hosts ?? {}))
        this.visitArguments(commandWords, start);
    const configured = toMappedText(record.verb === 'configure' ? record.file : record.configure);
    for (const words of configured ? this.read.programs.commandsOf(configured.text) : [])
      this.visitArguments(words, record.start ?? record);
  }

  /**
   * Scans `start.args` as one command line, because an option and its value are separate items, and the option's
   * meaning depends on the program. `command` is only context: candidates found in it are dropped.
   */
  private visitArguments(command: readonly MappedText[], start: unknown): void {
    const { args } = Object(start) as Fields;
    if (!Array.isArray(args)) return;
    const words = args.flatMap((arg) => toMappedText(arg) ?? []);
    this.noteKeyFiles(...words);
    const candidates = inArguments([...command, ...words]);
    this.candidates.push(
      candidates.filter(({ value }) => words.some(({ root }) => root === value.root)),
    );
  }

  private visitServiceFiles(files: Fields): void {
    for (const [path, content] of Object.entries(files)) {
      const text = toMappedText(content);
      if (!text) continue;
      this.serviceFiles.push({ path, text });
      this.noteKeyFiles(text);
      this.candidates.push(inServiceFile(path, text));
      this.visitFile(path, content as string | MappedText);
    }
  }

  private noteKeyFiles(...words: readonly (MappedText | undefined)[]): void {
    for (const name of keyFilesNamedIn(words.map((word) => word?.text).join(' ')))
      this.keyFileNames.add(name);
  }

  /** Scans a `{ path, text }` record as a file. Returns the fields that the caller should skip. */
  private visitHostFile(record: Fields): string[] {
    const [path, text] = [toMappedText(record.path)?.text, toMappedText(record.text)];
    if (path === undefined || !text) return [];
    this.files.push({ path, text });
    this.visitFile(path, record.text as string | MappedText);
    return ['text'];
  }

  private visitFile(name: string, text: string | MappedText): void {
    // Only the base name selects the format, and a cluster may have a copy of the file for each host.
    const isNew = this.markIfNew(`file ${posix.basename(name)}`, text);
    if (isNew) this.candidates.push(this.read.file(name, toMappedText(text)!));
  }

  private visitText(field: string, value: string | MappedText): void {
    const text = typeof value === 'string' ? value : value.text;
    if (!(this.hasKeyword(text) || this.hasKeyword(field)) || !this.markIfNew(field, value)) return;
    this.candidates.push(this.inField(field, toMappedText(value)!));
  }

  private inField(field: string, value: MappedText): SecretCandidate[] {
    if (field === 'run') return this.read.shell(value);
    if (TITLE_FIELDS.includes(field)) return this.inTitle(value);
    // Under `conf`, the field is the name of the file.
    const isFile = field === '' || value.text.includes('\n');
    return [
      ...inSetting(field, value),
      ...(isFile ? this.read.file(field, value) : this.read.text(value)),
    ];
  }

  /**
   * Accepts only values that look random, because a title mentions passwords far more often than it contains one, as in
   * `wrong password: reconnect`.
   */
  private inTitle(title: MappedText): SecretCandidate[] {
    for (const word of title.text.split(/\s+/)) this.titleWords.add(word);
    return this.read
      .text(title)
      .filter(({ value, evidence }) => evidence !== 'prose' && looksRandom(value.text));
  }

  private hasKeyword(text: string): boolean {
    const hasKeyword = this.keywordCache.get(text) ?? this.read.programs.mayContainSecret(text);
    this.keywordCache.set(text, hasKeyword);
    return hasKeyword;
  }

  private isSuspect(field: string): boolean {
    return this.hasKeyword(field) && evidenceFromName(field) !== undefined;
  }

  /**
   * Deduplicates strings per field. A `MappedText` always counts as new, since each has its own position in the file.
   */
  private markIfNew(field: string, value: string | MappedText): boolean {
    if (value instanceof MappedText) return true;
    const fields = this.fieldsByText.get(value) ?? new Set();
    this.fieldsByText.set(value, fields);
    if (fields.has(field)) return false;

    fields.add(field);
    return true;
  }

  private addNames({ name, roles, file, keys }: Fields): void {
    const hostWords = Array.isArray(roles) ? [name, ...roles] : [];
    const fileWords = typeof file === 'string' ? file.split(/[/.]/) : [];
    const keyWords = Object.keys(keys ?? {}).flatMap((key) => key.split('.'));
    for (const word of [...hostWords, ...fileWords, ...keyWords]) this.names.add(String(word));
  }
}
