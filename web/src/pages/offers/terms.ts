import { useQueries } from '@tanstack/react-query'
import type { Campaign } from '../../api/client'
import * as rules from '../../api/rules'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { useGives } from '../../gives'
import { useText } from '../../text'
import { linesOf } from '../rules/conditions'
import { useGoods, useLineSentence } from '../rules/sentence'

type Assignment = components['schemas']['RuleAssignment']

/** So many products are named: more are counted. */
const namedMax = 3

const termsOf = (c: Campaign) => c.voucher ?? { discount: c.promotion?.tiers?.[0]?.action?.discount }

/** The products that a campaign is for; nothing if it is for all. */
function useGoodsOf() {
  const { t, locale } = useText()
  const goods = useGoods()
  return (c: Campaign) => {
    const targets = termsOf(c).discount?.applicable_to ?? []
    const names = targets.map((one) => goods.get(one.id ?? '') ?? one.source_id).filter((name) => name !== undefined)
    return names.length === targets.length && names.length <= namedMax ? new Intl.ListFormat(locale).format(names) : t.going.someGoods(targets.length)
  }
}

/** What a campaign gives, and on which products. */
export function useOffer() {
  const { t } = useText()
  const f = useFormat()
  const gives = useGives()
  const goodsOf = useGoodsOf()
  return (c: Campaign) => {
    const terms = termsOf(c)
    const goods = goodsOf(c)
    if (!goods || !terms.discount) return gives(terms)
    const most = terms.discount.amount_limit
    return [t.going.onGoods(gives({ discount: { ...terms.discount, amount_limit: 0 } }), goods), most && t.atMost(f.money(most, terms.discount.currency))].filter(Boolean).join(', ')
  }
}

/** For whom and for which orders a campaign is, by its rules: "for first orders". Those that only the API can write go by their names. */
export function useConditions(c: Campaign) {
  const { t } = useText()
  const f = useFormat()
  const sentence = useLineSentence()
  const assigned = (c.validation_rules_assignments?.data ?? []) as unknown as Assignment[] // the description leaves them open
  const found = useQueries({ queries: assigned.map((a) => rules.one(a.rule_id)) }).flatMap((q) => (q.data ? [{ name: q.data.name, lines: linesOf(q.data.rules, f.typed) }] : []))
  const lines = found.flatMap((r) => r.lines ?? [])
  const others = lines.filter((l) => l.subject !== 'customer.first_order')
  const conditions = [sentence(others), ...found.filter((r) => !r.lines).map((r) => r.name)].filter(Boolean).join(t.r.and)
  return [others.length < lines.length && t.going.firstOrders, conditions && t.going.onlyIf(conditions)].filter(Boolean).join(', ')
}

/** The second sentence of a reason for refusals: what of this campaign leads to it. */
export function useBecause(c: Campaign) {
  const { t } = useText()
  const f = useFormat()
  const goods = useGoodsOf()(c)
  const conditions = useConditions(c)
  const b = t.going.because
  const [forGoods, byRules] = [goods && b.goods(goods), conditions && b.rules(conditions)]
  const times = c.voucher?.redemption?.quantity
  const own: Record<string, (string | false | null | undefined)[]> = {
    order_rules_violated: [forGoods, byRules],
    no_effect: [forGoods],
    customer_rules_violated: [byRules, c.voucher?.holder_only && b.holder],
    redemption_rules_violated: [byRules],
    quantity_exceeded: [times ? b.times(times) : b.limit],
    voucher_expired: [c.expiration_date && Date.parse(c.expiration_date) <= Date.now() && b.ended(f.lastDay(c.expiration_date))],
    voucher_not_active: [c.start_date && b.begins(f.day(c.start_date))],
  }
  return (key: string) => own[key]?.filter(Boolean).join(' ') || b.keys[key]
}
