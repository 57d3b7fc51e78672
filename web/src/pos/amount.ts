import { isOtherCurrency, isAmbiguousAmount, type Formats } from '../formats'
import type { en } from '../text/till'

/** The sale amount field. Partial or ambiguous input is not validated. */
export type Sum = { text: string; is: 'empty' | 'begun' | 'unclear' } | { text: string; is: 'clear'; amount: number }

export function readSum(text: string, read: (typed: string) => number | undefined): Sum {
  if (text.trim() === '') return { text, is: 'empty' }
  const amount = read(text.replace(/^(\s*\d+)[.,]\s*$/, '$1')) // decimals may follow
  if (amount === undefined) return { text, is: 'unclear' }
  return amount === 0 ? { text, is: 'begun' } : { text, is: 'clear', amount }
}

export const canValidate = (sum: Sum | undefined) => sum?.is !== 'begun' && sum?.is !== 'unclear'

/** Reports whether input is a barcode or code rather than a mistyped amount. */
export const isNotAmount = (text: string, format: Formats) =>
  /^\d{12,}$/.test(text) || (/\p{L}/u.test(text) && !/^\d+[.,]|\s|^\d{1,5}\p{L}\d{0,2}$/u.test(text) && format.amount(text) === undefined && !isOtherCurrency(text, format.currency))

export const amountError = (t: typeof en, format: Formats, text: string, currency?: string) => format.notMoney(text, isAmbiguousAmount(text) ? t.sumTwo : t.sumFigures, t.sumOther, currency)
