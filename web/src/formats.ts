import { coins } from './api/constants'
import { timeFormat, timeOfDay } from './clock'
import { unusualDigits } from './currency-digits'
import { dateTimeFormat, numberFormat } from './intl'
import { memoize } from './memoize'
import { endsDay, wallAt } from './zone'

/** Returns a currency's number of decimals. Amounts are in minor units. */
const digitsOf = (currency: string) => unusualDigits[currency] ?? 2

/** Converts minor units to a decimal string without rounding. */
export function decimal(minor: number, currency: string): Intl.StringNumericLiteral {
  const digits = digitsOf(currency)
  const text = String(Math.abs(minor)).padStart(digits + 1, '0')
  return ((minor < 0 ? '-' : '') + (digits ? `${text.slice(0, -digits)}.${text.slice(-digits)}` : text)) as Intl.StringNumericLiteral
}

/** Formats money with the server's number of decimals, which may differ from the browser's. */
export function moneyFormat(locale: string, currency: string) {
  const digits = digitsOf(currency)
  return numberFormat(locale, { style: 'currency', currency, minimumFractionDigits: digits, maximumFractionDigits: digits })
}

/** Lists time zones, including the current one even if the browser does not know it. */
export const zones = (chosen: string) => [...new Set(['UTC', chosen, ...Intl.supportedValuesOf('timeZone')])]

/** Returns formatters for a locale and a project's currency and time zone. */
export function formats(locale: string, project: { currency?: string | null; time_zone?: string } | undefined) {
  const currency = project?.currency ?? 'USD'
  const zone = project?.time_zone || 'UTC'
  const time = timeFormat(locale, zone, { day: 'numeric', month: 'short', year: 'numeric' })
  const day = dateTimeFormat(locale, { timeZone: zone, day: 'numeric', month: 'short', year: 'numeric' })
  const clock = timeFormat(locale, zone)
  const seconds = timeFormat(locale, zone, { second: '2-digit' })
  const tenths = numberFormat(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
  const count = numberFormat(locale)
  const percent = numberFormat(locale, { style: 'percent', maximumFractionDigits: 2 })
  const thousands = count.formatToParts(1_000_000).find((p) => p.type === 'group')?.value
  const point = tenths.formatToParts(0).find((p) => p.type === 'decimal')?.value === ',' ? ',' : '.'
  const lastDay = (end: string) => day.format(Date.parse(end) - 1)
  const field = (minor: number, in_: string = currency) => decimal(minor, in_).replace('.', point)
  return {
    zone,
    /** The decimal separator for inputs. */
    point,
    currency,
    count: (n: number | undefined) => count.format(n ?? 0),
    percent: (n: number) => percent.format(n / 100),
    money: (minor: number | undefined, in_: string = currency) => moneyFormat(locale, in_).format(decimal(minor ?? 0, in_)).replace('-', '−'),
    /** Truncates to major units. */
    wholeMoney: (minor: number) => numberFormat(locale, { style: 'currency', currency, minimumFractionDigits: 0, maximumFractionDigits: 0, roundingMode: 'trunc' }).format(decimal(minor, currency)),
    time: (at: string | undefined | null) => (at ? time(new Date(at)) : ''),
    /** A relative time such as "today 09:53". Omits the current year. */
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
    /** The last valid date. An expiration at midnight belongs to the previous day. */
    lastDay,
    /** Formats an expiration, with the time unless it is the end of a day. */
    end: (end: string) => (endsDay(Date.parse(end), zone) ? lastDay(end) : time(new Date(end))),
    /** Formats an amount for an input. typed appends the currency. */
    field,
    typed: (minor: number, in_: string = currency) => `${field(minor, in_)} ${in_}`,
    /** Parses an amount into minor units, or returns undefined if it is ambiguous. "5,000" follows the locale. */
    amount: (typed: string, in_: string = currency): number | undefined => readAmount(typed, in_, thousands),
    /** Selects the error message for an invalid amount. */
    notMoney: (typed: string, unclear: string, other: (currency: string) => string, in_: string = currency) => (isOtherCurrency(typed, in_) ? other(in_) : unclear),
  }
}

export type Formats = ReturnType<typeof formats>

/** Parses an integer with optional thousands separators. */
export function readInteger(typed: string): number | undefined {
  const digits = typed.trim().replace(/^[1-9]\d{0,2}([.,\s’']\d{3})+$/, (all) => all.replace(/\D/g, ''))
  return /^\d{1,9}$/.test(digits) ? Number(digits) : undefined
}

/** Rounds to the three decimals of a measured quantity, which removes floating-point noise. */
export const roundQuantity = (quantity: number): number => Math.round(quantity * 1000) / 1000

/** Parses a weight, length or volume. A point or comma always starts its decimals. */
export function readMeasure(typed: string): number | undefined {
  const text = typed.trim().replace(',', '.')

  return /^(\d{1,4}(\.\d{0,3})?|\.\d{1,3})$/.test(text) ? Number(text) : undefined
}

/** Currencies with minor units but no cash fractions (Unicode CLDR, currencyData). */
const withoutCoins = new Set('AFN ALL AMD COP CRC CZK GYD HUF IDR IRR KPW LAK LBP MGA MMK MNT MUR NOK PKR RSD SEK SLL SOS SYP TWD TZS UZS YER'.split(' '))

/** Reports whether an amount is not payable in whole coins. */
export const isBelowCoin = (minor: number, currency: string) => minor % (coins[currency] ?? 1) !== 0

/** Common currency abbreviations missing from Intl. */
const moreMarks: Readonly<Record<string, string[]>> = { CHF: ['fr', 'sfr'], INR: ['rs'], TRY: ['tl'] }

/** Returns a currency's symbols and names: EUR, €, Euro; HUF, Ft, forint. */
const marksOf = memoize((currency: string): ReadonlySet<string> => {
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
})

/** Splits input into its number and currency marks. */
function partsOf(typed: string): { number: string; marks: string[] } {
  const text = typed.normalize('NFKC').trim()
  const number = /\d(?:.*\d)?/s.exec(text)?.[0] ?? ''
  const at = text.indexOf(number)
  const marks = [text.slice(0, at), text.slice(at + number.length).replace(/^[.,][-–—]+/, '')].map((mark) => mark.replace(/^[\s.]+|[\s.]+$/g, '')) // 12.– is 12
  return { number, marks: marks.filter(Boolean) }
}

/** Currencies whose names are also recognized in other countries. */
const wellKnown = 'USD EUR GBP CHF HUF SEK PLN CZK RON TRY JPY INR'.split(' ')

const isOfMoney = (mark: string) => /\p{Sc}/u.test(mark) || Intl.supportedValuesOf('currency').includes(mark.toUpperCase()) || wellKnown.some((one) => marksOf(one).has(mark.toLowerCase()))

/** Reports input such as "1.500", whose separator could be for thousands or decimals. */
export const isAmbiguousAmount = (typed: string) => /^[1-9]\d{0,2}[.,]\d{3}$/.test(partsOf(typed).number)

/** Reports whether input names another currency, such as "12 $" in a euro project. */
export function isOtherCurrency(typed: string, currency: string): boolean {
  const { number, marks } = partsOf(typed)
  return number !== '' && marks.some((mark) => /^[\p{L}\p{Sc}][\p{L}\p{Sc}. ]*$/u.test(mark) && !marksOf(currency).has(mark.toLowerCase()) && isOfMoney(mark))
}

/**
 * Parses "49.90", "49,90", "1,234.56", "1.234,56", "€ 50" and "1 500 Ft" into minor units. "1.500"
 * is rejected as ambiguous unless the currency has no cash fractions or the separator is
 * partsThousands.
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
