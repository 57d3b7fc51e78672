// What a shop's checkout needs to take the codes and gift cards of Scrip. connectors/DEVELOPING.md says how the parts go together.
//
//   shapes    a cart and an order, as every shop can describe them
//   money     minor units, one rounding, shares that add up
//   scrip     what a checkout asks; quote reads the answer, kept stands in for it, patience bounds the wait
//   reasons   sentences for shoppers
//   outbox    which orders are sent, and when; store is its table, delivery sends one order
//   settle    the next request for an order, from sale (the order in Scrip's terms) and note (what Scrip knows)
//   history   customers, products and orders from before
//   check     the connection, for staff
//   wire      requests and answers; http carries them

export type * from './shapes'
export type { Connection, Finding } from './check'
export { bringAlong, broughtAlong, type Count, type History, type Progress } from './history'
export type { Transport } from './http'
export { keptQuote, totals } from './kept'
export { cardShares, digitsOf, rescale, split, toMajor, toMinor } from './money'
export { type Drained, Outbox, type OutboxOptions, type Shop } from './outbox'
export { reason } from './reasons'
export { type Asking, type Card, type Hold, type Options, optionsFromEnv, Scrip } from './scrip'
export { describe, type Description, MemoryStore, type Page, type Row, type Store } from './store'
export { sameCode } from './wire'
