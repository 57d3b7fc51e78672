import type { Rule } from '../../api/rules'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { de, en } from '../../text/offers'
import { linesOf, messageOf, type Line } from '../rules/conditions'

export const isFirst = (l: Line) => l.subject === 'customer.first_order'
export const isMinimumOrder = (l: Line) => l.subject === 'order.amount' && l.operator === '$more_than_or_equal'

/** How the generated names of minimum-order rules begin. */
export const minimumPrefixes = [en, de].map((o) => o.ruleFrom(''))

/** Describes a rule, with a generated name localized. least is the amount of a minimum-only rule. */
export function usePlainRule() {
  const { t } = useText()
  const f = useFormat()
  return (r: Rule) => {
    const [line, ...more] = linesOf(r.rules, f.typed) ?? []
    const { message, messages = {} } = messageOf(r)
    const only = more.length === 0 && !message && Object.keys(messages).length === 0 ? line : undefined
    const least = only && isMinimumOrder(only) ? f.amount(only.values[0] ?? '') : undefined
    const name = r.name ?? r.id
    const shown = least && minimumPrefixes.some((prefix) => name.startsWith(prefix)) && name.replace(/\D/g, '') === f.money(least).replace(/\D/g, '') ? t.o.ruleFrom(f.money(least))
      : only && isFirst(only) && [en, de].some((o) => name === o.firstOrder) ? t.o.firstOrder : name
    return { id: r.id, name, shown, least, isFirstOrder: only !== undefined && isFirst(only) }
  }
}
