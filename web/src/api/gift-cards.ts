import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { withoutWaiting, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { components } from './schema'

type Query = { from: string; to: string; campaign: string }

const keys = { owed: (asked: Query): Key => ['gift-cards', asked], cards: (asked: object): Key => ['gift-cards', 'cards', asked] }

/**
 * Opening and closing liability, and the movements between. An unfinished period is refetched up to
 * now, so that `to` is in the past and later card queries add up to the same total.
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

/** A page of cards with a balance at the closing time. */
export const cards = (asked: Closing & { cursor: string }) => queryOptions({ queryKey: keys.cards(asked), queryFn: ({ signal }) => unwrap(api.GET('/v1/liability/cards', { signal, params: { query: omitEmpty({ ...asked, limit: 25 }) } })), placeholderData: keepPreviousData })

/** All such cards as a file. */
export const file = (asked: Closing) => unwrap(api.GET('/v1/liability/cards.csv', { params: { query: { ...omitEmpty(asked), for: 'spreadsheet' } }, parseAs: 'blob' }))
/** All such cards as text, for a localized export. */
export const table = (asked: Closing) => unwrap(api.GET('/v1/liability/cards.csv', { params: { query: omitEmpty(asked) }, parseAs: 'text' }))
