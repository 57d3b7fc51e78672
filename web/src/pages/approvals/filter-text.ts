export type Filter = { junction?: string } & Record<string, unknown>

/** Lists every condition of a collection's or segment's filter, in the API's terms and units. */
export function filterText({ junction, ...fields }: Filter, locale: string): string {
  const parts = Object.entries(fields).map(([field, test]) => {
    const { conditions } = test as { conditions?: Record<string, unknown> }
    if (!conditions) return `${field} ${JSON.stringify(test)}`

    const tests = Object.entries(conditions).map(([operator, value]) => {
      const operands = [value].flat().map((operand) => JSON.stringify(operand))
      return `${operator.slice(1).replaceAll('_', ' ')} ${operands.join(', ')}`
    })
    return `${field} ${tests.join('; ')}`
  })

  const type = junction?.toLowerCase() === 'or' ? 'disjunction' : 'conjunction'
  return new Intl.ListFormat(locale, { type }).format(parts)
}
