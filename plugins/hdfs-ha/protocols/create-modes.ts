/** `FsCreateModes`: a new file's mode with and without the umask. A default ACL on the parent overrides the umask. */

export interface CreateModes {
  readonly permission: number;
  /** The mode before the umask. Omitted if {@link unmaskedMode} can infer it, to keep calls short. */
  readonly unmasked?: number;
}

type Kind = 'file' | 'directory';

const ALL = { file: 0o666, directory: 0o777 } as const;
const USUAL_UMASK = 0o022;

export function unmaskedMode({ permission, unmasked }: CreateModes, kind: Kind): number {
  const isUsual = permission === (ALL[kind] & ~USUAL_UMASK);
  return unmasked ?? (isUsual ? ALL[kind] : permission);
}

export function createModes(kind: Kind, umask: number, unmasked: number = ALL[kind]): CreateModes {
  const permission = unmasked & ~umask;
  return unmaskedMode({ permission }, kind) === unmasked
    ? { permission }
    : { permission, unmasked };
}
