import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { question, type Key } from './change'
import { api, ask, filled } from './client'

type Asked = { from: string; to: string; campaign: string }

const keys = { owed: (asked: Asked): Key => ['gift-cards', asked], cards: (asked: object): Key => ['gift-cards', 'cards', asked] }

/** What is owed on gift cards at two instants, and what has changed it between them. */
export const owed = (asked: Asked) => queryOptions({ queryKey: keys.owed(asked), queryFn: ({ signal }) => ask(api.GET('/v1/liability', { signal, params: { query: filled(asked) } })) })

type Closing = Omit<Asked, 'from'>

/** A page of the cards that had money at an instant. */
export const cards = (asked: Closing & { cursor: string }) => queryOptions({ queryKey: keys.cards(asked), queryFn: ({ signal }) => ask(api.GET('/v1/liability/cards', { signal, params: { query: filled({ ...asked, limit: 25 }) } })), placeholderData: keepPreviousData })

/** The file of all of them. */
export const file = (asked: Closing) => question(() => ask(api.GET('/v1/liability/cards.csv', { params: { query: { ...filled(asked), for: 'spreadsheet' } }, parseAs: 'blob' })))
/** The same as text, of which a page makes a file in its language. */
export const table = (asked: Closing) => question(() => ask(api.GET('/v1/liability/cards.csv', { params: { query: filled(asked) }, parseAs: 'text' })))
