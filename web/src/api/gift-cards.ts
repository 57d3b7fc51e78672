import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { withoutWaiting, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { components } from './schema'

type Query = { from: string; to: string; campaign: string }

const keys = { owed: (asked: Query): Key => ['gift-cards', asked], cards: (asked: object): Key => ['gift-cards', 'cards', asked] }

/**
 * What is owed on gift cards at two instants, and what has changed it between them. A period that is not over is asked for again, up to
 * now: so the answer has a `to` that is past, and the cards of that instant have its sum whenever they are read.
 */
export const liability = (asked: Query) => queryOptions({
  queryKey: keys.owed(asked),
  queryFn: async ({ signal }) => {
    const read = (query: Query) => unwrap(api.GET('/v1/liability', { signal, params: { query: omitEmpty(query) } }))
    const whole = await read(asked)
    if (Date.parse(whole.as_of) >= Date.parse(asked.to)) return { ...whole, to: asked.to, final: true }
    const to = new Date(Date.parse(whole.as_of) + 1).toISOString()
    return { ...await read({ ...asked, from: asked.from < to ? asked.from : to, to }), to, as_of: whole.as_of, final: false }
  },
})

export const issue = (key: string) => withoutWaiting((body: components['schemas']['VoucherCreate']) => unwrap(api.POST('/v1/vouchers', { headers: { 'Idempotency-Key': key }, body })), 'codes', 'gift-cards')

type Closing = Omit<Query, 'from'>

/** A page of the cards that had money at an instant. */
export const cards = (asked: Closing & { cursor: string }) => queryOptions({ queryKey: keys.cards(asked), queryFn: ({ signal }) => unwrap(api.GET('/v1/liability/cards', { signal, params: { query: omitEmpty({ ...asked, limit: 25 }) } })), placeholderData: keepPreviousData })

/** The file of all of them. */
export const file = (asked: Closing) => unwrap(api.GET('/v1/liability/cards.csv', { params: { query: { ...omitEmpty(asked), for: 'spreadsheet' } }, parseAs: 'blob' }))
/** The same as text, of which a page makes a file in its language. */
export const table = (asked: Closing) => unwrap(api.GET('/v1/liability/cards.csv', { params: { query: omitEmpty(asked) }, parseAs: 'text' }))
