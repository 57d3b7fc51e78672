import { readInteger } from '../../formats'
import type { Amount } from '../../offer-form/form'

/** The input type of a condition's values. */
export type Kind = 'money' | 'count' | 'goods' | 'segments' | 'campaigns' | 'texts' | 'days' | 'yes'

/** The conditions that the form supports, by API name, with their input type and operators. */
export const subjects = {
  'order.amount': ['money', ['$more_than_or_equal', '$less_than_or_equal']],
  'order.items.count': ['count', ['$more_than_or_equal', '$less_than_or_equal']],
  'order.items.any': ['goods', ['$is']],
  'order.items.every': ['goods', ['$is']],
  'order.items.none': ['goods', ['$is']],
  'order.applied_campaigns': ['campaigns', ['$in']],
  'customer.segment': ['segments', ['$is', '$is_not']],
  'customer.first_order': ['yes', ['$is']],
  'customer.orders.count': ['count', ['$more_than_or_equal', '$less_than_or_equal']],
  'customer.email': ['texts', ['$ends_with', '$is']],
  'customer.address.country': ['texts', ['$is', '$is_not']],
  'customer.address.city': ['texts', ['$is', '$is_not']],
  'redemption.day_of_week': ['days', ['$is']],
  'publication.redeemable_by_linked_customer': ['yes', ['$is']],
} as const satisfies Record<string, [Kind, string[]]>

export type Subject = keyof typeof subjects
export const subjectNames = Object.keys(subjects) as Subject[]
export const kindOf = (s: Subject): Kind => subjects[s][0]
export const operatorsOf = (s: Subject): readonly string[] => subjects[s][1]

/** One condition. Amounts and counts are raw input. */
export type Line = { subject: Subject; operator: string; values: string[] }

/** The decline message, with translations. */
export type Message = { message?: string; messages?: Record<string, string> }

type Stored = { name?: string; conditions?: Record<string, unknown[]>; error?: Message; rules?: object; property?: string; amounts?: { currency: string; conditions?: Record<string, unknown[]> }[] }

const isSubject = (name: string | undefined): name is Subject => name !== undefined && name in subjects

/** The rules by their keys, without the logic that joins them. */
const entries = (rules: object) => Object.entries(rules).filter(([key]) => key !== 'logic') as [string, Stored][]

/**
 * Converts stored rules to lines, or returns undefined if saving them would lose data. The form
 * supports only AND, without nested rules or properties. A line's message is supported only for a
 * single line.
 */
export function linesOf(rules: object, typed: (minor: number) => string): Line[] | undefined {
  const all = entries(rules)
  const logic = String((rules as { logic?: string }).logic ?? '')
  const joined = logic.replace(/[()\s]+/g, ' ').trim().toLowerCase()
  if (joined && joined !== all.map(([key]) => key.toLowerCase()).join(' and ')) return undefined
  const lines = all.map(([, r]): Line | undefined => {
    const [first, ...more] = Object.entries(r.conditions ?? {})
    if (!isSubject(r.name) || !first || more.length > 0 || (r.error && all.length > 1) || r.rules || r.property || r.amounts?.length) return undefined
    const [operator, values] = first
    const kind = kindOf(r.name)
    if (!operatorsOf(r.name).includes(operator) || !Array.isArray(values) || values.some((v) => typeof v === 'object')) return undefined
    if (kind === 'yes' && values[0] !== true) return undefined
    return { subject: r.name, operator, values: kind === 'money' ? values.map((v) => typed(Number(v)).replace(/ [A-Z]{3}$/, '')) : values.map(String) }
  })
  return lines.every((l) => l !== undefined) ? lines : undefined
}

/** Returns a line's API values, or undefined if it is incomplete. */
function valuesOf(l: Line, amount: Amount): unknown[] | undefined {
  const kind = kindOf(l.subject)
  if (kind === 'yes') return [true]
  const read = l.values.map((v) => (kind === 'money' ? amount(v) : kind === 'count' || kind === 'days' ? readInteger(v) : v.trim() || undefined))
  return read.length > 0 && read.every((v) => v !== undefined) ? read : undefined
}

/** Converts lines to API rules, or returns the first incomplete line's number. */
export function rulesOf(lines: Line[], amount: Amount): { rules: object } | { wrong: number } {
  const out: Record<string, unknown> = {}
  for (const [i, l] of lines.entries()) {
    const values = valuesOf(l, amount)
    if (!values) return { wrong: i }
    out[i + 1] = { name: l.subject, conditions: { [l.operator]: values } }
  }
  return { rules: { ...out, logic: lines.map((_, i) => i + 1).join(' and ') } }
}

/** The message of a rule: its own, or that of its only line. */
export const messageOf = (rule: { rules: object; error?: Message }): Message => rule.error ?? entries(rule.rules)[0]?.[1].error ?? {}

/** Lists an unsupported rule in API terms. */
export const rawOf = (rules: object) => ({
  lines: entries(rules).map(([key, r]) => ({ key, text: [r.name, r.property, ...Object.entries(r.conditions ?? {}).map(([o, v]) => `${o.slice(1).replaceAll('_', ' ')} ${Array.isArray(v) ? v.join(', ') : String(v)}`),
    ...(r.amounts ?? []).map((a) => `(${a.currency} ${Object.values(a.conditions ?? {}).join(', ')})`)].filter(Boolean).join(' ') })),
  logic: String((rules as { logic?: string }).logic ?? ''),
})
