/** Places where a run cannot speak for the real software, so that a pass proves less. */

/** A defect of the modelled release that Quorate does not copy. */
export interface KnownBug {
  /** Its name in the project's tracker, `HDFS-16689`, or a short name if it has none. */
  readonly bug: string;
  /** `Hadoop 3.3.6` */
  readonly release: string;
  /** What the real software does here, as a clause: `the NameNode stays standby`. */
  readonly what: string;
  /** True if it depends on something that the run does not know, such as a race. */
  readonly isPossible?: boolean;
}

/** Something that has an effect in the real software and none here. */
export interface NotModelled {
  /** The key, option or feature: `-refreshServiceAcl`. */
  readonly notModelled: string;
  /** What the run does instead, or cannot know, as a clause. */
  readonly what: string;
}

export type Caveat = KnownBug | NotModelled;

/** Kind, name and sentence. */
export function wordsOf(caveat: Caveat): readonly [string, string, string] {
  if ('notModelled' in caveat) {
    const { notModelled: name, what } = caveat;
    return ['not-modelled', name, `${name} is not modelled: ${what}`];
  }
  const { bug, release, what, isPossible } = caveat;
  return [
    'known-bug',
    bug,
    `${release} ${isPossible ? 'can' : 'would'} fail here (${bug}): ${what}`,
  ];
}
