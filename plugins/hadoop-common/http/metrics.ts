/**
 * The beans of a daemon, which `/jmx` shows. Those of `metrics2` are at `/prom`, too: a record says of what
 * type each figure is.
 */

export interface Bean {
  /** `Hadoop:service=NameNode,name=NameNodeStatus` */
  readonly name: string;
  readonly modelerType: string;
  /** Called only if somebody asks for the bean. Undefined attributes are left out. */
  readonly attributes: () => Readonly<Record<string, unknown>>;
  /** For beans of metrics, which `/prom` shows too. */
  readonly record?: MetricsRecord;
}

/** A counter only grows, until its daemon ends. */
export type Metric = 'gauge' | 'counter';

export interface MetricsRecord<M extends string = string> {
  /** The first part of the names at `/prom`: `FSNamesystem`. */
  readonly name: string;
  readonly metrics: Readonly<Record<M, Metric>>;
}

export function metricsRecord<M extends string>(
  name: string,
  metrics: Readonly<Record<M, Metric>>,
): MetricsRecord<M> {
  return { name, metrics };
}

/** A value for each metric of a record, and its tags: `tag.Context`. */
export type Figures<R> =
  R extends MetricsRecord<infer M>
    ? Readonly<Record<M, unknown>> & Readonly<Record<`tag.${string}`, unknown>>
    : never;

/**
 * The bean has its tags first, and then the metrics in the order of the record.
 * @param name `Hadoop:service=NameNode,name=FSNamesystem`
 */
export function metricsBean<R extends MetricsRecord>(
  name: string,
  record: R,
  figures: () => Figures<R>,
): Bean {
  const attributes = () => {
    const all: Readonly<Record<string, unknown>> = figures();
    const tags = Object.keys(all).filter((key) => key.startsWith('tag.'));
    return Object.fromEntries(
      [...tags, ...Object.keys(record.metrics)].map((key) => [key, all[key]]),
    );
  };
  return { name, modelerType: name.slice(name.indexOf('name=') + 5), attributes, record };
}
