import { isInName } from '../spelling'
import { api, unwrap } from './client'

/** The number of candidates scanned for the query's remaining words. */
const scanLimit = 100

const isNumber = (text: string) => /^\+?[\d\s()./-]{6,}$/.test(text)
const digitsOf = (text: string) => text.replace(/\D/g, '')
/** Stored numbers are grouped arbitrarily, so progressively shorter suffixes are tried. */
const phoneEnds = [7, 4, 2]

/** Finds customers by name words in any order, or by phone number regardless of spacing and country code. */
export async function customersLike(text: string, signal: AbortSignal | null = null) {
  const list = (search: string) => unwrap(api.GET('/v1/customers', { signal, params: { query: { limit: scanLimit, search } } }))
  const whole = await list(text)
  if (whole.customers.length > 0) return whole
  const only = (some: typeof whole, is: (c: (typeof whole.customers)[number]) => boolean) => {
    const customers = some.customers.filter(is)
    return { ...some, customers, total: customers.length, has_more: false }
  }
  if (isNumber(text)) {
    const digits = digitsOf(text).replace(/^0+/, '')
    for (const last of phoneEnds) {
      const some = only(await list(digits.slice(-last)), (c) => digitsOf(c.phone ?? '').endsWith(digits))
      if (some.total > 0) return some
    }
    return whole
  }
  const words = text.toLowerCase().split(/[\s,]+/).filter(Boolean).toSorted((a, b) => b.length - a.length)
  if (words.length < 2) return whole
  return only(await list(words[0] ?? ''), (c) => words.every((word) => isInName(`${c.name} ${c.email}`, word)))
}
