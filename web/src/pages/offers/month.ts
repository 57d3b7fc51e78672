import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { useText } from '../../text'

/** The month that is so many months behind or before another one: "2026-12". */
export function monthAfter(month: string, months: number): string {
  const [year = 0, number = 1] = month.split('-').map(Number)
  return new Date(Date.UTC(year, number - 1 + months, 15)).toISOString().slice(0, 7)
}

/** The month that an address names, else this one by the clocks of the shop. */
export function useMonth(asked: string) {
  const { locale } = useText()
  const { zone } = useFormat()
  const month = /^\d{4}-(0[1-9]|1[0-2])$/.test(asked) ? asked : dayOf(Date.now(), zone).slice(0, 7)
  return { month, name: new Intl.DateTimeFormat(locale, { timeZone: 'UTC', month: 'long', year: 'numeric' }).format(new Date(`${month}-15T12:00:00Z`)) }
}
