/** The beans of a daemon, which `/jmx` shows. Beans of `metrics2` are also shown at `/prom`. */

type Attributes = Readonly<Record<string, unknown>>;

export interface Bean {
  /** `Hadoop:service=NameNode,name=NameNodeStatus` */
  readonly name: string;
  readonly modelerType: string;
  /** Called only if a request asks for the bean. Undefined attributes are left out. */
  readonly attributes: () => Attributes;
  /** Set for beans of metrics. */
  readonly record?: MetricsRecord;
}

export interface MetricsRecord {
  /** The first part of the names at `/prom`: `FSNamesystem`. */
  readonly name: string;
  /** The metrics that only grow. All others are gauges. */
  readonly counters?: readonly string[];
}

/**
 * @param name `Hadoop:service=NameNode,name=FSNamesystem`
 * @param figures returns the tags, such as `tag.Context`, followed by the metrics
 */
export function metricsBean(
  name: string,
  record: MetricsRecord & { readonly metrics?: object },
  figures: () => Attributes,
): Bean {
  const { metrics } = record;
  const attributes = () => {
    const all = figures();
    if (!metrics) return all;
    const tags = Object.keys(all).filter((key) => key.startsWith('tag.'));
    return Object.fromEntries([...tags, ...Object.keys(metrics)].map((key) => [key, all[key]]));
  };
  return { name, modelerType: name.slice(name.indexOf('name=') + 5), attributes, record };
}

/** A record that lists all its metrics, in the order in which the bean shows them. */
export function metricsRecord<M extends string>(
  name: string,
  metrics: Readonly<Record<M, 'gauge' | 'counter'>>,
) {
  const counters = Object.keys(metrics).filter((key) => metrics[key as M] === 'counter');
  return { name, metrics, counters };
}

export type Figures<R extends { readonly metrics: object }> = Readonly<
  Record<keyof R['metrics'] | `tag.${string}`, unknown>
>;
