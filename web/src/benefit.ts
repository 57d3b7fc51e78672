import type { Voucher } from './api/client'
import { discountOptions, perOf, shippingUnit } from './cart/labels'
import { useFormat } from './format'
import { useText } from './text'
import { unhandled } from './unhandled'

type Terms = Pick<Voucher, 'discount' | 'gift' | 'loyalty_card'> & { redemption?: object | undefined }

/** A listed card may report its spent amount instead of its balance. */
const spentOf = ({ redemption: r }: Terms) => (r && 'redeemed_amount' in r ? Number(r.redeemed_amount ?? 0) : 0)

/** Returns a short label for the benefit of a code or campaign. */
export function useBenefitLabel() {
  const value = useValueLabel()
  const f = useFormat()
  const { t } = useText()

  return (v: Terms | null | undefined): string => [value(v), ...discountOptions(t.cart, f, v?.discount)].join(', ')
}

/** The same without the options. */
export function useValueLabel() {
  const { t } = useText()
  const { money, percent } = useFormat()
  return (v: Terms | null | undefined): string => {
    if (v?.gift) return t.giftCard(money(v.gift.balance ?? (v.gift.amount && v.gift.amount - spentOf(v)), v.gift.currency))
    if (v?.loyalty_card) return t.loyaltyCard
    const d = v?.discount
    if (!d) return ''
    if (d.bundle?.length) return t.wizard.perBundle(d.type === 'FIXED' ? money(d.fixed_amount, d.currency) : t.off(d.type === 'AMOUNT' ? money(d.amount_off, d.currency) : percent(d.percent_off ?? 0)))
    switch (d.type) {
      case 'PERCENT': {
        if (d.percent_off === 100 && d.effect === 'APPLY_TO_CHEAPEST' && d.aggregated_quantity_limit === 1 && !d.amount_limit) return d.buy?.quantity ? ((d.buy.repeat ?? 1) > 1 ? t.oneFreeInEvery : t.oneFreeOf)(d.buy.quantity) : t.oneFree
        const [each, all] = [d.amount_limit, d.aggregated_amount_limit].map((most) => most && money(most, d.currency))
        return [t.off(percent(d.percent_off ?? 0)), each && t.atMost(each), all && t.o.s.cap(all)].filter(Boolean).join(', ')
      }
      case 'AMOUNT': {
        const [per, all] = [perOf(d), d.aggregated_amount_limit]
        return [t.off(money(d.amount_off ?? 0, d.currency)), per && t.o.s.per[per], all && t.o.s.cap(money(all, d.currency))].filter(Boolean).join(', ')
      }
      case 'FIXED':
        return t.price(money(d.fixed_amount ?? 0, d.currency))
      case 'UNIT':
        return d.unit_type === shippingUnit ? t.freeShipping : t.freeUnits
      default:
        return unhandled(d.type, '')
    }
  }
}
