/** The value of a counter: the total and the share of each client (`12 c1/0=5 c1/1=7`). */

export interface CounterValue {
  readonly total: number;
  readonly shares: ReadonlyMap<string, number>;
}

export function parseCounter(text: string): CounterValue {
  const words = text.split(' ');
  const shares = new Map<string, number>();
  for (const word of words.slice(1)) {
    const at = word.lastIndexOf('=');
    shares.set(word.slice(0, at), Number(word.slice(at + 1)));
  }
  return { total: Number(words[0]), shares };
}

export function withIncrement({ total, shares }: CounterValue, client: string): CounterValue {
  const share = shares.get(client) ?? 0;
  return { total: total + 1, shares: new Map(shares).set(client, share + 1) };
}

export function formatCounter({ total, shares }: CounterValue): string {
  const parts = [...shares].map(([client, share]) => `${client}=${share}`).sort();
  return [total, ...parts].join(' ');
}

export function sharesMatchTotal({ total, shares }: CounterValue): boolean {
  return [...shares.values()].reduce((sum, share) => sum + share, 0) === total;
}
