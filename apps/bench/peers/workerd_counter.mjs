// Runs inside workerd. The URL's path names a Durable Object, which keeps a counter.

/** @typedef {{get(name: string): number | undefined, put(name: string, value: number): void}} Values */
/** @typedef {{getByName(name: string): {fetch(request: Request): Promise<Response>}}} Namespace */

export class Counter {
  #values;

  /** @param {{storage: {kv: Values}}} state */
  constructor(state) {
    this.#values = state.storage.kv;
  }

  /**
   * workerd holds the response back until the write has committed.
   * @param {Request} request
   */
  async fetch(request) {
    const amount = Number(await request.text());
    const total = amount + (this.#values.get("total") ?? 0);
    this.#values.put("total", total);
    return new Response(`${total}`);
  }
}

export default {
  /**
   * @param {Request} request
   * @param {{counters: Namespace}} bindings
   */
  fetch: (request, bindings) => bindings.counters.getByName(new URL(request.url).pathname).fetch(request),
};
