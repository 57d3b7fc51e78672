import { useQuery } from '@tanstack/react-query'
import * as collections from '../../api/collections'
import * as products from '../../api/products'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { kindOf, linesOf, rawOf, type Line } from './conditions'

/** Returns product and collection names by ID. search loads further matches. */
export function useProductLookup(search = '') {
  const found = useQuery({ ...products.found(search), staleTime: 60_000 })
  const sets = useQuery({ ...collections.all, staleTime: 60_000 })
  const names = new Map<string, string>()
  for (const c of sets.data?.data ?? []) names.set(c.id, c.name)
  for (const p of found.data?.products ?? []) names.set(p.id, p.name || p.source_id || p.id)
  return names
}

export function useProductsPending() {
  const found = useQuery({ ...products.found(''), staleTime: 60_000 })
  const sets = useQuery({ ...collections.all, staleTime: 60_000 })
  return found.isPending || sets.isPending
}

/** Returns weekdays with their API numbers, starting on Monday. */
export function useWeekdays(): [string, string][] {
  const { locale } = useText()
  const name = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'long' })
  return [1, 2, 3, 4, 5, 6, 0].map((day) => [String(day), name.format(Date.UTC(2023, 0, 1 + day))]) // the first of January 2023 was a Sunday
}

/** Describes lines as a sentence. */
export function useLineSentence() {
  const { t } = useText()
  const f = useFormat()
  const goods = useProductLookup()
  const days = new Map(useWeekdays())
  const shown = (l: Line) => (value: string) => {
    const minor = kindOf(l.subject) === 'money' ? f.amount(value) : undefined
    return minor === undefined ? (goods.get(value) ?? (kindOf(l.subject) === 'days' ? (days.get(value) ?? value) : value)) : f.money(minor)
  }
  return (lines: Line[]) => lines.map((l) => {
    const kind = kindOf(l.subject)
    const values = l.values.map(shown(l)).join(t.r.or)
    return [t.r.subjects[l.subject], kind !== 'yes' && kind !== 'goods' && t.r.operators[l.operator], kind !== 'yes' && (values || '…')].filter(Boolean).join(' ')
  }).join(t.r.and)
}

/** Describes stored rules, falling back to API terms. */
export function useRuleSentence() {
  const f = useFormat()
  const sentence = useLineSentence()
  return (rules: object) => {
    const lines = linesOf(rules, f.typed)
    return lines ? sentence(lines) : rawOf(rules).lines.map((l) => l.text).join('; ')
  }
}
