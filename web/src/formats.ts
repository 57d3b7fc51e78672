import { coins } from './api/constants'
import { timeFormat, timeOfDay } from './clock'
import { unusualDigits } from './currency-digits'
import { endsDay, wallAt } from './zone'

/** How many digits a currency has behind its point: amounts are in its smallest unit. */
const digitsOf = (currency: string) => unusualDigits[currency] ?? 2

/** An amount with the digits of its currency, made of its own digits: no figure is rounded. */
export function decimal(minor: number, currency: string): Intl.StringNumericLiteral {
  const digits = digitsOf(currency)
  const text = String(Math.abs(minor)).padStart(digits + 1, '0')
  return ((minor < 0 ? '-' : '') + (digits ? `${text.slice(0, -digits)}.${text.slice(-digits)}` : text)) as Intl.StringNumericLiteral
}

/** Writes money with as many digits as the server counts, whatever the browser thinks of the currency. */
export function moneyFormat(locale: string, currency: string) {
  const digits = digitsOf(currency)
  return new Intl.NumberFormat(locale, { style: 'currency', currency, minimumFractionDigits: digits, maximumFractionDigits: digits })
}

/** Time zones to choose from; a name that this browser does not know is among them if it is chosen already. */
export const zones = (chosen: string) => [...new Set(['UTC', chosen, ...Intl.supportedValuesOf('timeZone')])]

/** Figures and times as somebody reads them, in a project's currency and zone. */
export function formats(locale: string, project: { currency?: string | null; time_zone?: string } | undefined) {
  const currency = project?.currency ?? 'USD'
  const zone = project?.time_zone || 'UTC'
  const time = timeFormat(locale, zone, { day: 'numeric', month: 'short', year: 'numeric' })
  const day = new Intl.DateTimeFormat(locale, { timeZone: zone, day: 'numeric', month: 'short', year: 'numeric' })
  const clock = timeFormat(locale, zone)
  const seconds = timeFormat(locale, zone, { second: '2-digit' })
  const tenths = new Intl.NumberFormat(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
  const count = new Intl.NumberFormat(locale)
  const percent = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 2 })
  const thousands = count.formatToParts(1_000_000).find((p) => p.type === 'group')?.value
  const point = tenths.formatToParts(0).find((p) => p.type === 'decimal')?.value === ',' ? ',' : '.'
  const lastDay = (end: string) => day.format(Date.parse(end) - 1)
  const field = (minor: number, in_: string = currency) => decimal(minor, in_).replace('.', point)
  return {
    zone,
    /** The sign before the cents, in a field. */
    point,
    currency,
    count: (n: number | undefined) => count.format(n ?? 0),
    percent: (n: number) => percent.format(n / 100),
    money: (minor: number | undefined, in_: string = currency) => moneyFormat(locale, in_).format(decimal(minor ?? 0, in_)).replace('-', '−'),
    /** Without its cents, for a list in which they decide nothing. */
    wholeMoney: (minor: number) => new Intl.NumberFormat(locale, { style: 'currency', currency, minimumFractionDigits: 0, maximumFractionDigits: 0, roundingMode: 'trunc' }).format(decimal(minor, currency)),
    time: (at: string | undefined | null) => (at ? time(new Date(at)) : ''),
    /** A time as people say it: "today 09:53", and without the year if it is this one. */
    near: (at: string | number | undefined, now = Date.now()) => {
      if (!at) return ''
      const then = new Date(at)
      const [date, today] = [wallAt(then.getTime(), zone).date, wallAt(now, zone).date]
      const days = (Date.parse(date) - Date.parse(today)) / 86_400_000
      if (Math.abs(days) <= 1) return `${new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(days, 'day')} ${clock(then)}`
      return date.slice(0, 4) === today.slice(0, 4) ? timeFormat(locale, zone, { day: 'numeric', month: 'short' })(then) : time(then)
    },
    clock,
    timeOfDay: (wall: string) => timeOfDay(wall, locale),
    seconds: (at: number | string | undefined) => (at ? seconds(new Date(at)) : ''),
    tenths: (n: number) => tenths.format(n),
    day: (at: string | undefined | null) => (at ? day.format(new Date(at)) : ''),
    /** The last day on which something holds that ends then: an end at midnight is the day before. */
    lastDay,
    /** Until when something holds: its last day, with the time if that day does not count whole. */
    end: (end: string) => (endsDay(Date.parse(end), zone) ? lastDay(end) : time(new Date(end))),
    /** An amount as the viewer types it into a field that shows the currency, and into one that does not. */
    field,
    typed: (minor: number, in_: string = currency) => `${field(minor, in_)} ${in_}`,
    /** The smallest units of what somebody has typed, or nothing where it could mean two things. "5,000" is what the page itself would mean by it. */
    amount: (typed: string, in_: string = currency): number | undefined => readAmount(typed, in_, thousands),
    /** Why it is no amount: the text for that, or that money is in another currency here. */
    notMoney: (typed: string, unclear: string, other: (currency: string) => string, in_: string = currency) => (isOtherCurrency(typed, in_) ? other(in_) : unclear),
  }
}

export type Formats = ReturnType<typeof formats>

/** A whole number, with or without signs between its thousands. */
export function readInteger(typed: string): number | undefined {
  const digits = typed.trim().replace(/^[1-9]\d{0,2}([.,\s’']\d{3})+$/, (all) => all.replace(/\D/g, ''))
  return /^\d{1,9}$/.test(digits) ? Number(digits) : undefined
}

/** Currencies in which nobody pays with less than one, though the server counts hundredths (Unicode CLDR, currencyData). */
const withoutCoins = new Set('AFN ALL AMD COP CRC CZK GYD HUF IDR IRR KPW LAK LBP MGA MMK MNT MUR NOK PKR RSD SEK SLL SOS SYP TWD TZS UZS YER'.split(' '))

/** Reports an amount that nobody can pay in a project that keeps such money whole. */
export const isBelowCoin = (minor: number, currency: string, evaluation: number | undefined) => (evaluation ?? 1) >= 2 && minor % (coins[currency] ?? 1) !== 0

/** Signs that people type and no browser knows. */
const moreMarks: Readonly<Record<string, string[]>> = { CHF: ['fr', 'sfr'], INR: ['rs'], TRY: ['tl'] }

/** What stands beside an amount of a currency: EUR, €, Euro; HUF, Ft, forint. */
function marksOf(currency: string): Set<string> {
  const marks = new Set(moreMarks[currency])
  for (const locale of ['en', 'de'])
    for (const currencyDisplay of ['code', 'symbol', 'narrowSymbol', 'name'] as const)
      for (const n of [1, 2]) {
        const shown = new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay }).formatToParts(n).find((p) => p.type === 'currency')?.value.toLowerCase()
        if (!shown) continue
        marks.add(shown).add(shown.split(/[\s-]/).at(-1) ?? shown) // "Swiss francs" are francs
        if (shown === '$') marks.add(`${currency.slice(0, 2).toLowerCase()}$`)
      }
  return marks
}

/** Parts an amount from the signs beside it. */
function partsOf(typed: string): { number: string; marks: string[] } {
  const text = typed.normalize('NFKC').trim()
  const number = /\d(?:.*\d)?/s.exec(text)?.[0] ?? ''
  const at = text.indexOf(number)
  const marks = [text.slice(0, at), text.slice(at + number.length).replace(/^[.,][-–—]+/, '')].map((mark) => mark.replace(/^[\s.]+|[\s.]+$/g, '')) // 12.– is 12
  return { number, marks: marks.filter(Boolean) }
}

/** Currencies whose names and letters people type in other countries, too. */
const wellKnown = 'USD EUR GBP CHF HUF SEK PLN CZK RON TRY JPY INR'.split(' ')

const isOfMoney = (mark: string) => /\p{Sc}/u.test(mark) || Intl.supportedValuesOf('currency').includes(mark.toUpperCase()) || wellKnown.some((one) => marksOf(one).has(mark.toLowerCase()))

/** Reports a text such as "1.500", whose sign could part thousands or cents. */
export const isAmbiguousAmount = (typed: string) => /^[1-9]\d{0,2}[.,]\d{3}$/.test(partsOf(typed).number)

/** Reports an amount with a sign of another currency beside it: "12 $" where money is in euros. */
export function isOtherCurrency(typed: string, currency: string): boolean {
  const { number, marks } = partsOf(typed)
  return number !== '' && marks.some((mark) => /^[\p{L}\p{Sc}][\p{L}\p{Sc}. ]*$/u.test(mark) && !marksOf(currency).has(mark.toLowerCase()) && isOfMoney(mark))
}

/**
 * Reads "49.90", "49,90", "1,234.56", "1.234,56", "€ 50" and "1 500 Ft" in the smallest unit. "1.500" could be one
 * and a half or fifteen hundred, and is nothing, but where nobody pays with less than one, or its sign is known to part thousands.
 */
export function readAmount(typed: string, currency: string, partsThousands?: string): number | undefined {
  const { number, marks } = partsOf(typed)
  if (marks.length > 1 || marks.some((mark) => !marksOf(currency).has(mark.toLowerCase()))) return undefined
  const digits = digitsOf(currency)
  const found = /^(\d{1,12}|\d{1,3}(?:([.,'’ ])\d{3})(?:\2\d{3})*)(?:([.,])(\d+))?$/.exec(number)
  if (!found) return undefined
  const [, whole = '', thousands, point, behind = ''] = found
  const value = (units: string, parts: string) => Number(units.replace(/\D/g, '')) * 10 ** digits + Number(parts.padEnd(digits, '0') || '0')
  if (thousands !== undefined) {
    if (point === thousands || behind.length > digits) return undefined
    return value(whole, behind)
  }
  if (behind.length <= digits) return value(whole, behind)
  return /^[1-9]\d{0,2}$/.test(whole) && behind.length === 3 && (digits === 0 || withoutCoins.has(currency) || point === partsThousands) ? value(whole + behind, '') : undefined
}
