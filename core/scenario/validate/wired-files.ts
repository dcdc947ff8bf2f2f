/** Compares the files that a plugin has computed for a host with those that the user has written for it. */

import type { HostPlan } from '../../plugin/declarations/define.ts';
import type { WiredFiles, Wiring } from '../../plugin/declarations/wiring.ts';
import { fileThatSets } from '../../plugin/keys/loaded-files.ts';
import { loadOrdersWith } from '../../plugin/keys/role-files.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { Layer, LayeredFiles } from './conf-layers.ts';
import { type FileOrigins, WHOLE_FILE } from './origins.ts';

/** One key of a file, or the text of a file without keys. */
export interface WiredSetting {
  readonly file: string;
  readonly key: string;
  readonly value: string;
}

export interface WrittenSetting extends WiredSetting {
  readonly at: Span;
}

/** The files of all hosts that have the same `conf`. */
export class WiredHostFiles {
  readonly computed: readonly WiredSetting[];
  /** Settings taken from other hosts' daemons, such as their ports. `hasOverrides` ignores them. */
  readonly shared: readonly WiredSetting[];
  /** The user's settings in the computed files, and in other files that every reader of a computed file also loads. */
  readonly written: readonly WrittenSetting[];

  constructor(
    wiring: Wiring,
    private readonly host: HostPlan,
    private readonly origins: ReadonlyMap<string, FileOrigins>,
    private readonly registry: Registry,
  ) {
    const files = wiring.confOf?.(host) ?? wiring.conf ?? {};
    this.computed = settingsOf(files);
    this.shared = settingsOf(wiring.shared ?? {});
    this.written = [...origins.keys()]
      .filter((file) => Object.keys(files).some((other) => this.#isLoadedWith(file, other)))
      .flatMap((file) => this.#writtenIn(file));
  }

  /** Where the user gives the file as a path or a text. Undefined if they give only keys. */
  wholeFileAt(file: string): Span | undefined {
    const origin = this.origins.get(file)?.get(WHOLE_FILE);
    return origin?.kind === 'written' ? origin.at : undefined;
  }

  /** The plugin's settings that the user has not set. If one is both computed and shared, the shared value wins. */
  unset(): WiredSetting[] {
    const byName = [...this.computed, ...this.shared].map(
      (computed) => [`${computed.file} ${computed.key}`, computed] as const,
    );
    return [...new Map(byName).values()].filter(
      (computed) => !this.written.some((written) => this.#replaces(written, computed)),
    );
  }

  /** Whether the user has replaced a computed text, or given a computed key another value. */
  hasOverrides(): boolean {
    return this.written.some((written) => {
      const value = this.#computedValue(written);
      return value !== undefined && (written.key === WHOLE_FILE || value !== written.value);
    });
  }

  /** Returns the host as it would be if the user had not written this setting. */
  without(written: WiredSetting, host: HostPlan): HostPlan {
    const value = this.#computedValue(written);
    const file = host.conf[written.file]!;
    const { [written.key]: _, ...otherKeys } = file.keys;
    const keys = value === undefined ? otherKeys : { ...otherKeys, [written.key]: value };
    const changed = written.key === WHOLE_FILE ? { text: value ?? file.text } : { keys };
    return { ...host, conf: { ...host.conf, [written.file]: { ...file, ...changed } } };
  }

  /** Turns settings into layers. A key gets the name that it has in the host's release. */
  layersOf(settings: readonly WiredSetting[], at: Span): LayeredFiles {
    const formerNames = this.host.release?.formerNames ?? {};
    const files = new Map<string, { layers: Layer[]; at: Span }>();
    for (const name of new Set(settings.map(({ file }) => file))) {
      const fileSettings = settings.filter(({ file }) => file === name);
      const wholeFile = fileSettings.find(({ key }) => key === WHOLE_FILE);
      const layer: Layer = wholeFile
        ? { text: wholeFile.value, at, placeAt: () => at, isComputed: true }
        : { keys: fileSettings.map(({ key, value }) => [formerNames[key] ?? key, value]) };
      files.set(name, { layers: [layer], at });
    }
    return files;
  }

  #writtenIn(file: string): WrittenSetting[] {
    const { text, keys } = this.host.conf[file]!;
    return [...this.origins.get(file)!].flatMap(([key, origin]) => {
      const value = key === WHOLE_FILE ? text : (keys[key] ?? '');
      return origin.kind === 'written' ? { file, key, value, at: origin.at } : [];
    });
  }

  #computedValue(written: WiredSetting): string | undefined {
    return this.computed.find((computed) => this.#replaces(written, computed))?.value;
  }

  /** Whether the user's setting `written` overrides the computed setting for every daemon that loads the computed file. */
  #replaces(written: WiredSetting, { file, key }: WiredSetting): boolean {
    if (written.key !== key) return false;
    if (written.file === file) return true;
    const conf = { [written.file]: this.host.conf[written.file]! };
    const orders = loadOrdersWith(file, this.registry);
    return orders.every((files) => fileThatSets(conf, files, key) === written.file);
  }

  #isLoadedWith(file: string, computed: string): boolean {
    const orders = loadOrdersWith(computed, this.registry);
    return orders.every((files) => files.some(({ name }) => name === file));
  }
}

function settingsOf(files: WiredFiles): WiredSetting[] {
  return Object.entries(files).flatMap(([file, content]) =>
    typeof content === 'string'
      ? { file, key: WHOLE_FILE, value: content }
      : Object.entries(content).map(([key, value]) => ({ file, key, value })),
  );
}
