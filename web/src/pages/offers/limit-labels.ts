import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { bindsWebShop, useScopeLabel } from '../branches/limit-scope'

type Limit = components['schemas']['CampaignLimit']

/** Describes limits, such as "3 uses per customer per week". Loads stores only if needed. */
export function useLimitLabels(needed: boolean, currency?: string) {
  const { t } = useText()
  const f = useFormat()
  const whoseOf = useScopeLabel(needed)
  return (limits: Limit[], everywhere: boolean) => limits.map((l) => {
    const money = f.money(l.discount_amount ?? l.gift_amount ?? l.order_amount, currency)
    const whose = whoseOf(l, everywhere && bindsWebShop(l, limits))
    const count = (l.redemptions && t.rq.uses(l.redemptions)) || (l.units && t.wizard.unitCount(l.units)) ||
      (l.customers && t.wizard.customerCount(l.customers)) || (l.duration_in_months && t.wizard.monthCount(l.duration_in_months))
    return [count || (l.order_amount ? t.rq.ordersOf(money) : money), whose, l.period && t.o.periods[l.period]].filter(Boolean).join(' ')
  }).join('; ')
}
