import { api, ask } from './client'

/** So many customers are looked through for the other words of a text. */
const siftedMax = 100

/** A phone number as it is read out. */
const isNumber = (text: string) => /^\+?[\d\s()./-]{6,}$/.test(text)

/** Customers as somebody says them: the words of a name in any order, a phone number with its blanks and with or without its country. */
export async function customersLike(text: string, signal: AbortSignal | null = null) {
  const list = (search: string) => ask(api.GET('/v1/customers', { signal, params: { query: { limit: siftedMax, search } } }))
  const whole = await list(text)
  if (whole.customers.length > 0) return whole
  if (isNumber(text)) return list(text.replace(/\D/g, '').replace(/^0+/, ''))
  const words = text.toLowerCase().split(/[\s,]+/).filter(Boolean).toSorted((a, b) => b.length - a.length)
  if (words.length < 2) return whole
  const some = await list(words[0] ?? '')
  const customers = some.customers.filter((c) => words.every((word) => `${c.name} ${c.email}`.toLowerCase().includes(word)))
  return { ...some, customers, total: customers.length, has_more: false }
}
