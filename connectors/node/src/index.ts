// Scrip's codes and gift cards for a shop's checkout. See connectors/DEVELOPING.md for the design.
//
//   shapes    platform-independent carts and orders
//   money     minor units, rounding and proration
//   scrip     the checkout API; quote and allocation parse responses, fallback covers outages, circuit-breaker bounds the wait
//   gift-stock  repeats a quote without the gifts that are out of stock
//   catalog   line metadata from the shop's current catalog
//   prices    sale prices for product pages
//   stale     bounds the age of quotes that need no quorum
//   reasons   decline messages for shoppers
//   outbox    order scheduling; store is its table, and delivery sends one order
//   postgres-store  that table in PostgreSQL
//   settle    an order's next request, from sale (its current state) and note (its acknowledged state)
//   history   import of existing customers, products and orders
//   check     the connection check; check-options covers the shop's options
//   wire      request and response types; http is the transport

export type * from './shapes'
export { withQuotedCatalog } from './catalog'
export type { Connection, Finding } from './check'
export type { CatalogFields, ShopSettings } from './check-options'
export type { GiftCheck } from './gift-stock'
export { bringAlong, broughtAlong, type Count, type History, type Progress } from './history'
export type { Transport } from './http'
export { keptQuote, totals } from './fallback'
export { cardShares, digitsOf, rescale, split, toMajor, toMinor } from './money'
export { type Drained, Outbox, type OutboxOptions, type Shop } from './outbox'
export { PostgresStore, type Queryable } from './postgres-store'
export { reason } from './reasons'
export { type Asking, type Card, type Hold, type Options, optionsFromEnv, Scrip } from './scrip'
export { describe, type Description, MemoryStore, type Page, type Row, type Store } from './store'
export { sameCode } from './wire'
