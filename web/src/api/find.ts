import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import type { Key } from './change'
import { api, ask } from './client'

const keys = { found: (text: string, ...by: string[]): Key => ['found', text, ...by] }

/** Whatever a text may stand for. Nothing of it is kept. */
export const found = (text: string) => queryOptions({ queryKey: keys.found(text), queryFn: ({ signal }) => ask(api.POST('/v1/find', { signal, body: { text } })), enabled: text !== '', placeholderData: keepPreviousData, gcTime: 0 })

/** A gift card of which only the statement is left. */
export const isDeleted = (o: { object: string; status?: string }) => o.object === 'voucher' && o.status === 'DELETED'

/** So many of a kind are shown. The server looks at a bounded number, and says whether there are more. */
const few = 5

/** Customers with the text in their names. */
export const named = (text: string) => queryOptions({ queryKey: keys.found(text, 'name'), queryFn: ({ signal }) => ask(api.GET('/v1/customers', { signal, params: { query: { limit: few, search: text } } })), gcTime: 0 })
/** Codes with the text in them, for who sees them whole. Blanks stand for dashes. */
export const inPart = (text: string) => queryOptions({ queryKey: keys.found(text, 'part'), queryFn: ({ signal }) => ask(api.GET('/v1/vouchers', { signal, params: { query: { limit: few, search: text.replace(/\s+/g, '-') } } })), gcTime: 0 })
