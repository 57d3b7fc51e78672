// Line metadata that is copied from the shop's catalog. A quote stores it, so that the order keeps the
// values it was priced with. Unlike other metadata, it is dropped if it would make a report fail.

import type { Basket, Cart, CatalogSnapshot, Line, Quote } from './shapes'
import type { Item, Request } from './wire'

// Half of the server's limit, which also covers the product data that Scrip adds to a stored order.
const reportBytesMax = 128 << 10

/** Line IDs may change when a cart becomes an order. */
function keyOf({ productId, skuId }: Line): string {
  return `${productId}/${skuId ?? ''}`
}

export function snapshotOf({ catalogMetadata, lines }: Basket): CatalogSnapshot | undefined {
  if (!catalogMetadata) return undefined

  return Object.fromEntries(lines.flatMap((line) => (line.metadata ? [[keyOf(line), line.metadata]] : [])))
}

/** Gives the lines of an order the catalog metadata of its quote. Lines that were not quoted keep their own. */
export function withQuotedCatalog<T extends Basket>(order: T, quote: Quote | null | undefined): T {
  const snapshot = quote?.basis.catalog
  if (!snapshot) return order

  const lines = order.lines.map((line) => ({ ...line, metadata: snapshot[keyOf(line)] ?? line.metadata }))

  return { ...order, lines, catalogMetadata: true }
}

/**
 * Adds today's catalog metadata to a cart. A placed order follows its quote instead of the option, and only
 * added items get today's values: Scrip prices a sold line anew if its metadata changes.
 */
export async function withCatalog<T extends Omit<Cart, 'codes'>>(
  cart: T,
  { enabled, last }: { enabled?: boolean; last?: Quote },
  read: () => Promise<(line: Line) => Line['metadata']>,
): Promise<T> {
  const sold = cart.placed ? last : undefined
  const usesCatalog = sold ? sold.basis.catalog !== undefined : enabled
  if (!usesCatalog || cart.lines.length === 0) return cart

  const metadataOf = await read()
  const lines = cart.lines.map((line) => ({ ...line, metadata: metadataOf(line) }))

  return withQuotedCatalog({ ...cart, lines, catalogMetadata: true }, sold)
}

export function withoutCatalog(cart: Cart): Cart {
  return { ...cart, catalogMetadata: false, lines: cart.lines.map((line) => ({ ...line, metadata: undefined })) }
}

/** Returns the forms in which to try a report: with its lines' metadata if that fits, and then without. */
export function reportForms(request: Request): Request[] {
  const body = request.body as { items?: Item[]; order?: { items?: Item[] } } | undefined
  const described = (body?.order ?? body)?.items
  if (!body || !described?.some((item) => item.metadata)) return [request]

  const items = described.map((item) => ({ ...item, metadata: undefined }))
  const plain = { ...request, body: body.order ? { ...body, order: { ...body.order, items } } : { ...body, items } }
  const fits = Buffer.byteLength(JSON.stringify(body)) <= reportBytesMax

  return fits ? [request, plain] : [plain]
}
