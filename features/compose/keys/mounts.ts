/** What a service mounts: `volumes`, `volumes_from`, `tmpfs`, `configs` and `secrets`. */

import { homedir } from 'node:os';
import { join, posix, resolve } from 'node:path';
import { compact, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { EditedFiles } from '../../source-files/document.ts';
import type { ComposeField } from '../fields/field.ts';
import { bytesOf, isTrue, modeOf } from './scalars.ts';

/** One of the parts of `SOURCE:TARGET:MODE`. The first may begin with a Windows drive letter and its colon. */
const VOLUME_PART = /(?:^[A-Za-z]:(?=[\\/].*:\/))?[^:]+/g;
const HOST_PATH = /^([./~]|.:)/;

const DEFAULT_GRANT_MODE = 0o444;

export const GRANT_KINDS = ['configs', 'secrets'] as const;

/** An item of `volumes`, in its short or its long syntax. */
export class Volume {
  readonly target: string;
  /** The name of a named volume, or the path of a bind mount as it is written. */
  readonly source: string | undefined;
  /** The user's file or directory: of a bind mount, or of a named volume that `driver_opts` binds. */
  readonly boundPath: string | undefined;
  /** Undefined in the long syntax. */
  readonly shortForm: string | undefined;
  readonly #item: ComposeField;
  /** Its entry under the project's `volumes`. */
  readonly #declared: ComposeField;

  constructor(item: ComposeField, root: ComposeField) {
    this.#item = item;
    this.shortForm = item.text;

    const [first = '', second] = item.isMap
      ? [item.get('source').text, item.get('target').text]
      : (this.shortForm?.match(VOLUME_PART) ?? []);
    this.target = second ?? first;
    this.source = second === undefined ? undefined : first;
    this.#declared = root.get('volumes', this.source ?? '');
    this.boundPath = this.source === undefined ? undefined : this.#findBoundPath(this.source);
  }

  get at(): Span {
    return this.#item.at();
  }

  get isInMemory(): boolean {
    const types = [this.#item.get('type'), this.#declared.get('driver_opts', 'type')];
    return types.some(({ text }) => text === 'tmpfs');
  }

  get isReadOnly(): boolean {
    return this.#modes.includes('ro') || isTrue(this.#item.get('read_only'));
  }

  /** Such as `bind`, `volume` or `image`. Undefined in the short syntax. */
  get type(): string | undefined {
    return this.#item.get('type').text;
  }

  /** The name that Docker gives a named volume, which several keys may share. */
  get volumeName(): string | undefined {
    if (!this.source || this.boundPath !== undefined) return undefined;
    return this.#declared.get('name').text ?? this.source;
  }

  /** Whether the project's `volumes` has its name. */
  get isDeclared(): boolean {
    return this.#declared.definitions.length > 0;
  }

  /** Whether a named volume stays empty although the image has files at its target. */
  get isNotCopied(): boolean {
    return this.#modes.includes('nocopy') || isTrue(this.#item.get('volume', 'nocopy'));
  }

  get subpath(): string {
    return this.#item.get('volume', 'subpath').text ?? '';
  }

  /** Whether Docker creates a bound directory that is missing. */
  get createsSource(): boolean {
    return this.shortForm !== undefined || isTrue(this.#item.get('bind', 'create_host_path'));
  }

  /** For `type: tmpfs`, as the options of `mount`. */
  get tmpfsOptions(): string[] {
    const [size, mode] = [
      bytesOf(this.#item.get('tmpfs', 'size')),
      modeOf(this.#item.get('tmpfs', 'mode')),
    ];
    return compact([size && `size=${size}`, mode && `mode=${mode.toString(8)}`]);
  }

  get #modes(): string[] {
    const [, , modes = ''] = this.shortForm?.match(VOLUME_PART) ?? [];
    return modes.split(',');
  }

  /** Whether a named volume may have data that the project has not written. */
  get isManagedElsewhere(): boolean {
    const declared = this.#declared;
    const external = declared.get('external');
    const hasOtherDriver = (declared.get('driver').text ?? 'local') !== 'local';
    return (
      declared.get('driver_opts').exists || hasOtherDriver || external.isMap || isTrue(external)
    );
  }

  #findBoundPath(source: string): string | undefined {
    const item = this.#item;
    const isBind = item.isMap ? item.get('type').text === 'bind' : HOST_PATH.test(source);
    if (isBind) return resolve(item.scope.directory, withHome(source).replaceAll('\\', '/'));

    const options = this.#declared.get('driver_opts');
    if (!options.get('o').text?.includes('bind') || !options.get('device').exists) return undefined;

    return join(options.get('device').path, this.subpath);
  }
}

/** The text of a config or secret that has no file. */
export type InlineContent =
  | {
      readonly kind: 'variable';
      readonly variable: string;
      readonly text: string;
      readonly at: Span;
    }
  | {
      readonly kind: 'content';
      readonly text: string;
      /** Maps a place in the text to the Compose file. */
      locate(at: Span): Span;
      /** `change` gets the text as it is written, with its variables. */
      edit(files: EditedFiles, change: (written: string) => string): void;
    };

/** An item of `configs` or `secrets`. */
export class Grant {
  readonly source: string;
  /** Undefined in the long syntax. */
  readonly shortForm: string | undefined;
  readonly #item: ComposeField;
  /** Its entry under the project's `configs` or `secrets`. */
  readonly #declared: ComposeField;

  constructor(
    readonly kind: (typeof GRANT_KINDS)[number],
    item: ComposeField,
    root: ComposeField,
  ) {
    this.#item = item;
    this.shortForm = item.text;
    this.source = this.shortForm ?? item.get('source').text ?? '';
    this.#declared = root.get(kind, this.source);
  }

  get at(): Span {
    return this.#item.at();
  }

  get target(): string {
    const directory = this.kind === 'secrets' ? '/run/secrets' : '/';
    return posix.resolve(directory, this.#item.get('target').text ?? this.source);
  }

  get file(): { readonly path: string; readonly written: string; readonly at: Span } | undefined {
    const file = this.#declared.get('file');
    if (!file.exists) return undefined;

    const written = file.text ?? '';
    return { path: resolve(file.scope.directory, withHome(written)), written, at: file.at() };
  }

  /** Compose applies these only to a file that it writes itself. */
  get attributes(): { readonly uid: number; readonly gid: number; readonly mode: number } {
    const idOf = (key: string) => Number(this.#item.get(key).text ?? 0);
    return {
      uid: idOf('uid'),
      gid: idOf('gid'),
      mode: modeOf(this.#item.get('mode')) ?? DEFAULT_GRANT_MODE,
    };
  }

  get inlineContent(): InlineContent | undefined {
    const declared = this.#declared;
    const variable = declared.get('environment').text;
    if (variable !== undefined) {
      const text = declared.scope.lookup(variable);
      return text === undefined
        ? undefined
        : { kind: 'variable', variable, text, at: declared.at() };
    }

    const { text, definitions } = declared.get('content');
    if (text === undefined) return undefined;

    const node = definitions.at(-1)!.value;
    return {
      kind: 'content',
      text,
      locate: (at) => node.locateInFile(at),
      edit: (files, change) => files.change(node.file, (whole) => node.withScalar(whole, change)),
    };
  }
}

/** The names of services or containers. */
export function readVolumesFrom(service: ComposeField): { name: string; at: Span }[] {
  return service.get('volumes_from').items.map((item) => {
    const [name = ''] = (item.text ?? '').replace(/^container:/, '').split(':');
    return { name, at: item.at() };
  });
}

export function readTmpfs(service: ComposeField): { target: string; options: string[] }[] {
  return service.get('tmpfs').texts.map((text) => {
    const [target = '', options] = text.split(/:(.*)/);
    return { target, options: options ? options.split(',') : [] };
  });
}

function withHome(path: string): string {
  return path.replace(/^~(?=\/|$)/, () => homedir());
}

/** A later mount, such as that of an override file, replaces one at the same path. */
export function withoutReplaced<Mount extends { readonly target: string }>(
  mounts: readonly Mount[],
): Mount[] {
  return uniqueBy(mounts.toReversed(), ({ target }) => posix.resolve('/', target)).reverse();
}
