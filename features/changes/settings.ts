/** Compares and edits the configuration files of a host, as plain data. */

import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import type {
  Setting,
  SettingChange,
  SettingEdit,
} from '../../core/plugin/declarations/procedure.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';

export type HostConfFiles = HostPlan['conf'];

export type FilesByHost = ReadonlyMap<string, HostConfFiles>;

export function settingId({ file, key = '' }: Setting): string {
  return `${file} ${key}`;
}

/** Returns a key's value or a whole file's text. An empty file counts as missing, since no step deletes files. */
export function settingValue(files: HostConfFiles, { file, key }: Setting): string | undefined {
  return key === undefined ? files[file]?.text || undefined : files[file]?.keys[key];
}

export function changesBetween(
  from: HostConfFiles,
  to: HostConfFiles,
  registry: Registry,
): SettingChange[] {
  return Object.keys({ ...from, ...to }).flatMap((file) => {
    if (from[file] === to[file]) return [];

    const format = registry.configurationFiles.get(file)?.definition.format;
    // Other formats are compared as whole files, for which the key is undefined.
    const keys =
      format === 'properties' || format === 'hadoop-xml'
        ? Object.keys({ ...from[file]?.keys, ...to[file]?.keys })
        : [undefined];

    return keys.flatMap((key) => {
      const [before, after] = [from, to].map((files) => settingValue(files, { file, key }));
      return before === after ? [] : { file, key, before, after };
    });
  });
}

/** Applies the edits to a copy. Key edits leave `text` unchanged. `pathOf` gives the path of a new file. */
export function withEdits(
  files: HostConfFiles,
  edits: readonly SettingEdit[],
  pathOf: (file: string) => string = (file) => file,
): HostConfFiles {
  const edited = { ...files };
  for (const { file, key, after } of edits) {
    const plan = edited[file] ?? { name: file, path: pathOf(file), text: '', keys: {} };
    if (key === undefined) {
      edited[file] = { ...plan, text: after ?? '' };
      continue;
    }

    const keys = { ...plan.keys };
    if (after === undefined) delete keys[key];
    else keys[key] = after;
    edited[file] = { ...plan, keys };
  }
  return edited;
}

/** Whether the value has a placeholder that keeps a secret out of reports. */
export function isRedactedValue(value: string): boolean {
  // The last alternative has the form of a ZooKeeper digest, `user:HASH`.
  return /not-read|hidden-\d|:[\w+/]{27}=/.test(value);
}
