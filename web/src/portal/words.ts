import type { ApiError, Voucher } from '../api/client'
import { cartWords, capital, isFreeShipping, type Terms } from '../cart/words'
import type { formats } from '../formats'
import type { Code } from './entry'
import { useText } from './text'

export type Format = ReturnType<typeof formats>
type Gives = Pick<Voucher, 'discount' | 'gift' | 'loyalty_card'>
type Dates = { start_date?: string; expiration_date?: string }

/** What a customer reads of a code or an offer. */
export function useWords(f: Format) {
  const { t } = useText()
  const cart = cartWords(t.cart, f)
  const begins = (o: Dates) => Boolean(o.start_date && Date.parse(o.start_date) > Date.now())

  /** In a figure and in words. */
  const worth = ({ discount: d, gift, loyalty_card: card }: Gives): { figure: string; words: string } => {
    if (gift) {
      const figure = f.money(gift.balance ?? gift.amount, gift.currency)
      return { figure, words: `${t.card}, ${figure}` }
    }
    if (card) return { figure: f.count(card.balance ?? card.points), words: t.points(card.balance ?? card.points ?? 0) }
    const words = capital(cart.gives(d)) || t.code
    if (d?.type === 'PERCENT') return { figure: f.percent(d.percent_off ?? 0), words }
    if (d?.type === 'AMOUNT' || d?.type === 'FIXED') return { figure: f.money(d.amount_off ?? d.fixed_amount, d.currency), words }
    return { figure: !d ? '' : isFreeShipping(d) ? t.free : t.gift, words }
  }

  return {
    begins, worth,
    /** A card without a name for customers is called by its day: that of its campaign would be the same on all. */
    name: ({ voucher: v, display_name: shown, description }: Code) =>
      shown || (v.gift ? t.cardOf(f.day(v.created_at)) : description || v.campaign || (v.loyalty_card ? t.pointsCard : worth(v).words)),
    conditions: (terms: Terms | undefined) => cart.conditions(terms ?? {}).map(capital),
    when: (o: Dates) => (begins(o) ? t.from(f.day(o.start_date)) : o.expiration_date ? t.until(f.lastDay(o.expiration_date)) : t.noEnd),
    /** The words of whoever made the rule, or ours. */
    why: (error: ApiError | undefined) => (error ? (error.validation_rule_id && error.details) || t.reasons[error.key] || error.shopper_message || error.message : ''),
  }
}
