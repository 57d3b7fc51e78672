import { memoize } from './memoize'

/** Returns a shared Intl.NumberFormat. */
export const numberFormat = memoize(
  (locale: string, options?: Intl.NumberFormatOptions) => new Intl.NumberFormat(locale, options),
)

/** Returns a shared Intl.DateTimeFormat. The time zone is required, because the browser's can change. */
export const dateTimeFormat = memoize(
  (locale: string, options: Intl.DateTimeFormatOptions & { timeZone: string }) =>
    new Intl.DateTimeFormat(locale, options),
)
