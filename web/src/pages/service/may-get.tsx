import { useQueries, useQuery } from '@tanstack/react-query'
import type { Campaign, Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import * as exports from '../../api/exports'
import * as publications from '../../api/publications'
import * as redemptions from '../../api/redemptions'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { Failed, Section, stateOf } from '../../parts'
import { useText } from '../../text'
import { useOffer } from '../offers/terms'
import { useWhere } from './names'

export type Known = { id: string; summary?: { orders?: { total_count?: number } } }

/** A campaign that hands out codes, as it is for one customer. */
export type Offer = {
  campaign: Campaign
  /** What support has to know of it. */
  notes: string[]
  /** spent: none is handed out, such as the one that is of no use to her any more. again: she gets the one that she has. */
  state: 'open' | 'again' | 'refused' | 'spent'
}

const isUsedUp = (v: Voucher) => v.redemption?.quantity != null && (v.redemption.redeemed_quantity ?? 0) >= v.redemption.quantity

/** When a customer has last used each of her codes that were used, by their ids. */
export function useUsedOn(customer: string, held: Voucher[]): (v: Voucher) => string | undefined {
  const used = [...new Set(held.flatMap((v) => (v.redemption?.redeemed_quantity && v.campaign_id ? [v.campaign_id] : [])))]
  const lists = useQueries({ queries: used.map((campaign) => redemptions.list({ limit: 100, customer, campaign })) })
  const all = lists.flatMap((l) => l.data?.redemptions ?? [])
  return (v) => all.find((r) => r.voucher?.id === v.id && 'status' in r && r.status === 'SUCCEEDED')?.date
}

/** Its codes are open to all who know them, until one is handed out: that is hers alone. */
const becomesHers = ({ type, voucher: v }: Campaign) => type === 'STATIC' && v?.type === 'DISCOUNT_VOUCHER' && !v.holder_only

/** Its one code works many times. */
const isForEverybody = (c: Campaign) => becomesHers(c) && c.vouchers_count === 1 && c.voucher?.redemption?.quantity !== 1

/** Whether conditions hold for first orders only. */
function isForFirstOrders(conditions: object | undefined) {
  const { logic, ...lines } = (conditions ?? {}) as Record<string, { name?: string; conditions?: { $is?: unknown[] } }>
  return !/\b(or|not)\b/i.test(JSON.stringify(logic ?? '')) && Object.values(lines).some((l) => l.name === 'customer.first_order' && String(l.conditions?.$is?.[0]) === 'true')
}

/** The campaigns that run or will, and have a code to give: no draft, nothing that is paused or over. */
export function useOffers(customer: Known, search = '') {
  const { t } = useText()
  const f = useFormat()
  const where = useWhere()
  const found = useQuery(publications.sources(search))
  const held = useQuery(codes.list({ limit: 100, customer: customer.id }))
  const all = found.data ?? []
  const usedOn = useUsedOn(customer.id, held.data?.vouchers ?? [])
  const counted = all.filter((c) => c.type !== 'AUTO_UPDATE')
  const stock = useQueries({ queries: counted.map((c) => ({ ...exports.kept(c.id), staleTime: 60_000 })) })
  const rulesOf = (c: Campaign): string[] => (c.validation_rules_assignments?.data ?? []).flatMap((a) => a.rule_id ?? [])
  const conditions = useQueries({ queries: (customer.summary?.orders?.total_count ? [...new Set(all.flatMap(rulesOf))] : []).map((id) => ({ ...rules.one(id), staleTime: 60_000 })) })
  const offers = all.flatMap((campaign): Offer[] => {
    const hers = held.data?.vouchers.find((v) => v.campaign_id === campaign.id)
    if (hers && campaign.join_once && isUsedUp(hers)) return [{ campaign, state: 'spent', notes: [usedOn(hers) ? t.rq.hadUsed(f.day(usedOn(hers))) : t.rq.hadOver] }]
    if (hers && campaign.join_once && ['ended', 'paused'].includes(stateOf(hers))) return [{ campaign, state: 'spent', notes: [t.rq.hadOver] }]
    if (isForEverybody(campaign)) return [{ campaign, state: 'spent', notes: [t.trace.forEverybody] }]
    const again = hers && campaign.join_once
    const free = again ? undefined : stock[counted.indexOf(campaign)]?.data
    if (free?.free_count === 0) return []
    const often = free && becomesHers(campaign) ? free.free_of_many_uses_count : 0
    // Among codes of one use, such a code was made for many people.
    if (free?.single_use && often === free.free_count) return [{ campaign, state: 'spent', notes: [t.trace.onlyOften] }]
    const refused = conditions.some((r) => r.data && rulesOf(campaign).includes(r.data.id) && isForFirstOrders(r.data.rules))
    const notes = [hers && (again ? t.rq.has : t.rq.hasOne), refused && t.rq.firstOnly, often > 0 && t.trace.someOften(often), where(campaign)?.concat('.'), stateOf(campaign) === 'scheduled' && t.rq.begins(f.time(campaign.start_date))]
    return [{ campaign, state: refused ? 'refused' : again ? 'again' : 'open', notes: notes.flatMap((n) => n || []) }]
  })
  const asked = [found, held, ...stock, ...conditions]
  return { offers, error: asked.find((q) => q.error)?.error, loads: asked.some((q) => q.isLoading) }
}

const shownMost = 6

export function MayGet({ customer }: { customer: Known }) {
  const { t } = useText()
  const f = useFormat()
  const offer = useOffer()
  const { offers, error, loads } = useOffers(customer)
  const open = loads ? [] : offers.filter((o) => o.state === 'open')
  return (
    <Section title={t.rq.mayGet} aside={open.length > shownMost && t.rq.more(f.count(open.length - shownMost))}>
      {error && <Failed error={error} />}
      {!loads && !error && open.length === 0 && <p className="dim pad">{t.rq.mayGetNone}</p>}
      <table className="stack"><tbody aria-busy={loads}>
        {open.slice(0, shownMost).map(({ campaign: c, notes }) => (
          <tr key={c.id}><td className="a1">{c.name}{notes.length > 0 && <span className="sub">{notes.join(' ')}</span>}</td><td className="a5">{offer(c)}</td></tr>
        ))}
      </tbody></table>
    </Section>
  )
}
