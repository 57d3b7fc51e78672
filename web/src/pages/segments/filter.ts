import { readCount, type Amount } from '../../offer-form/form'

/** The supported segment criteria: customer field, operator and value format. */
export const criteria = {
  regulars: ['summary.orders.total_count', '$more_than_or_equal', 'count'],
  spenders: ['summary.orders.total_amount', '$more_than_or_equal', 'money'],
  away: ['summary.orders.last_order_date', '$more_than_ago', 'count'],
  fresh: ['created_at', '$less_than_ago', 'count'],
  domain: ['email', '$ends_with', 'text'],
  country: ['address.country', '$is', 'text'],
  city: ['address.city', '$is', 'text'],
} as const

export type Criterion = keyof typeof criteria
export const criterionNames = Object.keys(criteria) as Criterion[]

/** Builds a filter from the input, and lists invalid criteria. */
export function filterOf(typed: Partial<Record<Criterion, string>>, amount: Amount): { filter: Record<string, object>; wrong: Criterion[] } {
  const filter: Record<string, object> = {}
  const wrong: Criterion[] = []
  for (const name of criterionNames) {
    const text = typed[name]?.trim()
    if (!text) continue
    const [field, operator, kind] = criteria[name]
    const value = kind === 'money' ? amount(text) : kind === 'count' ? readCount(text) : text
    if (value) filter[field] = { conditions: { [operator]: [value] } }
    else wrong.push(name)
  }
  return { filter, wrong }
}

/** Splits a stored filter into supported criteria and raw API conditions. */
export function partsOf(filter: object | undefined): { ask?: Criterion; text: string }[] {
  return Object.entries(filter ?? {}).flatMap(([field, of]) => {
    const conditions = (of as { conditions?: Record<string, unknown> }).conditions
    if (!conditions) return field === 'junction' ? [] : [{ text: `${field} ${JSON.stringify(of)}` }]
    return Object.entries(conditions).map(([operator, value]) => {
      const criterion = criterionNames.find((name) => criteria[name][0] === field && criteria[name][1] === operator)
      const text = Array.isArray(value) ? value.join(', ') : String(value)
      return criterion ? { ask: criterion, text } : { text: `${field} ${operator.slice(1).replaceAll('_', ' ')} ${text}` }
    })
  })
}
