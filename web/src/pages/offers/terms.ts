import { useQuery } from '@tanstack/react-query'
import { useLookup } from '../../api/lookup'
import { isFirst, isMinimumOrder } from './plain-rules'
import { useLimitLabels } from './limit-labels'
import { readBuyGet, readGift } from '../../offer-form/offer-types'
import type { Create } from '../../offer-form/form'
import * as branches from '../../api/branches'
import type { Campaign } from '../../api/client'
import * as rules from '../../api/rules'
import type { components } from '../../api/schema'
import { name as targetName } from '../../api/targets'
import { useFormat } from '../../format'
import { discountOptions, perOf } from '../../cart/labels'
import { useValueLabel } from '../../benefit'
import { useText } from '../../text'
import { useRelativeTime } from '../live/relative-time'
import { linesOf } from '../rules/conditions'
import { useLineSentence } from '../rules/sentence'

type Discount = components['schemas']['Discount']
type Assignment = components['schemas']['RuleAssignment']

/** Further products are only counted. */
const namedMax = 3

const tierOf = (c: Campaign) => c.promotion?.tiers?.[0]
export const termsOf = (c: Campaign) => c.voucher ?? { discount: tierOf(c)?.action?.discount }

/** Returns a campaign's rule IDs, including those of its representative tier. */
export const rulesOf = (c: Campaign) =>
  ([...(c.validation_rules_assignments?.data ?? []), ...(tierOf(c)?.validation_rule_assignments?.data ?? [])] as unknown as Assignment[]).map((a) => a.rule_id) // untyped in the OpenAPI schema

/** Names products and collections, or counts them. */
export function useProductNames(type: Intl.ListFormatType = 'conjunction') {
  const { t, locale } = useText()
  const lookUp = useLookup(targetName)
  return (targets: { id?: string | undefined; source_id?: string | undefined }[]) => {
    if (targets.length > namedMax) return t.o.s.some(targets.length)

    const found = targets.map((one) => lookUp(one.id ?? one.source_id ?? ''))
    if (found.some((name) => name.isPending)) return '…'

    const names = targets.flatMap((one, i) => found[i]?.data ?? one.source_id ?? [])
    return names.length === targets.length ? new Intl.ListFormat(locale, { type }).format(names) : t.o.s.some(targets.length)
  }
}

/** Describes a gift, a buy X get Y offer, a bundle or a unit price. It returns '' for other discounts. */
function useDealLabel() {
  const { t } = useText()
  const f = useFormat()
  const names = useProductNames('disjunction')
  const w = t.wizard
  const units = (quantity: number, of: Discount['applicable_to']) => `${f.count(quantity)} × ${names(of ?? []) || w.anyProduct}`
  return (d: Discount): string => {
    const gift = readGift(d)
    if (gift) return t.cart.freeUnits(gift.quantity, names([{ id: gift.id }]))

    const value = d.type === 'PERCENT' ? f.percent(d.percent_off ?? 0) : f.money(d.amount_off ?? d.fixed_amount, d.currency)
    const deal = readBuyGet(d)
    if (deal?.of.length && !d.buy?.get) {
      const [buy, get] = [units(deal.buy, deal.of), deal.other ? units(deal.get, deal.other) : f.count(deal.get)]
      return [d.percent_off === 100 ? w.buyGetFree(buy, get) : w.buyGetOff(buy, get, value), deal.once && t.o.s.per.order].filter(Boolean).join(', ')
    }
    if (!d.bundle?.length) return d.type === 'FIXED' && d.effect === 'APPLY_TO_ITEMS' && d.applicable_to?.length ? w.unitPrice(names(d.applicable_to), value) : ''
    const [items = '', required] = [false, true].map((fullPrice) => d.bundle?.filter((item) => Boolean(item.full_price) === fullPrice).map((item) => units(item.quantity, item.of)).join(' + '))
    const caps = [d.aggregated_quantity_limit && w.unitCount(d.aggregated_quantity_limit), d.aggregated_amount_limit && f.money(d.aggregated_amount_limit, d.currency)]
    return [d.type === 'FIXED' ? w.bundleFor(items, value) : w.bundleOff(value, items), required && w.boughtWith(required), ...caps.map((cap) => cap && t.o.s.cap(cap))].filter(Boolean).join(', ')
  }
}

/** Describes a campaign's benefit, with its unit and subscription limits. */
export function useOffer() {
  const benefit = useCampaignBenefit()
  const limits = useLimitLabels(false)
  const f = useFormat()
  const { t } = useText()
  return (c: Campaign) => [benefit(c), ...discountOptions(t.cart, f, termsOf(c).discount), ...(c.sale ? [t.wizard.asSale] : []), ...(c.limits ?? []).filter((l) => !l.branch_id && (l.units ?? l.customers ?? l.duration_in_months)).map((l) => limits([l], false))].join(', ')
}

/** Describes a discount with its products. */
export function useDiscountLabel() {
  const offer = useOffer()

  return (discount: Discount | undefined) => offer({ voucher: { discount } } as Campaign)
}

function useCampaignBenefit() {
  const dealLabel = useDealLabel()
  const { t } = useText()
  const f = useFormat()
  const gives = useValueLabel()
  const names = useProductNames()
  return (c: Campaign) => {
    const terms = termsOf(c)
    const d = terms.discount
    if (!d) return gives(terms)
    const deal = dealLabel(d)
    if (deal) return deal
    const products = names(d.applicable_to ?? [])
    const per = perOf(d)
    const off = gives({ discount: { ...d, amount_limit: 0, aggregated_amount_limit: 0, ...(per && { effect: 'APPLY_TO_ORDER' }) } })
    const [each, all] = [d.amount_limit, d.aggregated_amount_limit].map((most) => most && f.money(most, d.currency))
    const worth = d.type === 'AMOUNT' ? f.money(d.amount_off ?? 0, d.currency) : f.percent(d.percent_off ?? 0)
    return [!products ? off : off === t.off(worth) ? t.o.s.off(worth, products) : t.going.onGoods(off, products), per && t.o.s.per[per], each && t.atMost(each), all && t.o.s.cap(all)].filter(Boolean).join(', ')
  }
}

/** Describes rules, such as "for first orders". API-only rules appear by name. */
export function useConditions() {
  const { t } = useText()
  const f = useFormat()
  const sentence = useLineSentence()
  const lookUp = useLookup(rules.byId)
  const stored = (ids: string[]) => [...new Set(ids)].flatMap((id) => lookUp(id).data ?? [])
  const isPending = (ids: string[]) => ids.map(lookUp).some((rule) => rule.isPending)
  const g = t.going
  const known = (ids: string[]) => stored(ids).map((r) => ({ name: r.name, lines: linesOf(r.rules, f.typed) }))
  const leastOf = (ids: string[]) => Math.max(0, ...known(ids).flatMap((r) => r.lines ?? []).filter(isMinimumOrder).map((l) => f.amount(l.values[0] ?? '') ?? 0))
  return {
    /** While pending, a description would be incomplete. */
    isPending,
    least: leastOf,
    firstOnly: (ids: string[]) => known(ids).some((r) => r.lines?.some(isFirst)),
    /** Describes a rule at a past time, unless it has changed since. */
    asOf: (id: string | undefined, at: string) => stored(id ? [id] : []).filter((r) => Date.parse(r.updated_at ?? r.created_at) <= Date.parse(at)).map((r) => sentence(linesOf(r.rules, f.typed) ?? []) || r.name).join(''),
    of: (ids: string[]) => {
      if (isPending(ids)) return '…'

      const found = known(ids)
      const lines = found.flatMap((r) => r.lines ?? [])
      const least = leastOf(ids)
      const others = [sentence(lines.filter((l) => !isFirst(l) && !isMinimumOrder(l))), ...found.filter((r) => !r.lines).map((r) => r.name)].filter(Boolean).join(t.r.and)
      const unread = new Set(ids).size - found.length
      return [least > 0 && g.fromOrder(f.money(least)), lines.some(isFirst) && g.firstOrders, others && g.onlyIf(others), unread > 0 && g.furtherRules(unread)].filter(Boolean).join(', ')
    },
  }
}

/** "from 1 Jan to 10 Jan" */
export function useDates() {
  const { t } = useText()
  const near = useRelativeTime()
  const g = t.going
  return (start: string | undefined, end: string | undefined) =>
    start && end ? g.fromTo(near.start(start), near.end(end, true)) : start ? g.from(near.start(start)) : end ? g.until(near.end(end, true)) : ''
}

/** "only in Harbour"; empty for a campaign that is valid everywhere. */
export function useLocationsLabel(c: Pick<Partial<Create>, 'branch_ids'>) {
  const { t, locale } = useText()
  const ids = c.branch_ids ?? []
  const names = useQuery({ ...branches.all, enabled: ids.length > 0 }).data?.filter((b) => ids.includes(b.id)).map((b) => b.name) ?? []
  if (ids.length === 0) return ''
  return names.length === ids.length && ids.length <= namedMax ? t.going.onlyIn(new Intl.ListFormat(locale).format(names)) : t.going.inBranches(ids.length)
}

/** Reports whether the campaign is one multi-use code, which is never assigned or reserved. */
export const hasSharedCode = (c: Campaign) =>
  c.type === 'STANDALONE' || (c.type !== 'AUTO_UPDATE' && c.vouchers_count === 1 && c.voucher?.discount !== undefined && !c.voucher.holder_only && c.voucher.redemption?.quantity !== 1)
