// Orders, releases, ships, receives and sells ten items. Every path, body and answer is typed by the OpenAPI description.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import createClient, { type Client } from "openapi-fetch";
import type { components, paths } from "./target/jitrace.js";

const WAIT_MILLIS_MAX = 60_000;
const POLL_MILLIS = 250;

function client(keyVariable: string): Client<paths> {
  const key = process.env[keyVariable];
  if (!key) throw new Error(`Set ${keyVariable} to an API key; /demo lists those of the demo.`);
  const baseUrl = process.env.JITRACE_URL ?? "http://127.0.0.1:8080";
  return createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${key}` } });
}

/** The answer of a call; a problem becomes an error. */
async function answer<T>(call: Promise<{ data?: T; error?: components["schemas"]["Problem"] }>): Promise<T> {
  const { data, error } = await call;
  if (data === undefined) throw new Error(`${error?.code}: ${error?.detail}`);
  return data;
}

async function until<T>(ask: () => Promise<T>, done: (value: T) => boolean): Promise<T> {
  for (const end = Date.now() + WAIT_MILLIS_MAX; Date.now() < end; await sleep(POLL_MILLIS)) {
    const value = await ask();
    if (done(value)) return value;
  }
  throw new Error(`No result after ${WAIT_MILLIS_MAX} ms.`);
}

/** Waits until the chain has certified a step. */
async function certified(step: string, by: Client<paths>, { submissions }: { submissions: number[] }): Promise<void> {
  for (const id of submissions) {
    const ask = () => answer(by.GET("/api/v1/submissions/{id}", { params: { path: { id } } }));
    const { state, reason } = await until(ask, (submission) => submission.state !== "WAITING");
    if (state !== "FINAL") throw new Error(`${step} was refused: ${reason}`);
  }
  console.log(`${step}: FINAL`);
}

/** With this key, a call that is repeated after a lost connection is done only once. */
const once = () => ({ header: { "Idempotency-Key": randomUUID() } });

const brand = client("BRAND_KEY");
const distributor = client("DISTRIBUTOR_KEY");
const [product] = await answer(brand.GET("/api/v1/products"));
const [partner] = await answer(brand.GET("/api/v1/partners"));

const { batch } = await answer(brand.POST("/api/v1/batches", { params: once(), body: { product: product.id, count: 10 } }));
const askBatch = () => answer(brand.GET("/api/v1/batches/{ref}", { params: { path: { ref: batch } } }));
const { submission } = await until(askBatch, (order) => order.submission > 0);
await certified(`order of batch ${batch}`, brand, { submissions: [submission] });

const goods = { batch, first: 0, last: 9 };
await certified("release", brand, await answer(brand.POST("/api/v1/releases", { params: once(), body: goods })));
const shipment = { ...goods, to: partner.party };
await certified("shipment", brand, await answer(brand.POST("/api/v1/shipments", { params: once(), body: shipment })));

const askIncoming = () => answer(distributor.GET("/api/v1/goods", { params: { query: { stage: "INCOMING", q: batch } } }));
await until(askIncoming, (rows) => rows.length > 0);
const inHamburg = { ...goods, region: "DE-HH", city: "Hamburg" };
await certified("receipt", distributor, await answer(distributor.POST("/api/v1/receipts", { params: once(), body: inHamburg })));
await certified("sale", distributor, await answer(distributor.POST("/api/v1/sales", { params: once(), body: inHamburg })));
