import { useQueries, useQuery } from '@tanstack/react-query'
import { useChoices } from '../../api/choices'
import type { Campaign, Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import * as exports from '../../api/exports'
import * as overview from '../../api/overview'
import * as redemptions from '../../api/redemptions'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { Failed, Section, stateOf } from '../../parts'
import { useText } from '../../text'
import { hasSharedCode, useOffer } from '../offers/terms'
import { useEligibilityLabels, useWarnings, type Eligibility } from './eligibility'

export type CustomerData = { id: string }

/** An assignable campaign, evaluated for one customer. */
export type Offer = {
  campaign: Campaign
  prospect: Eligibility
  /** Notes for support staff. */
  notes: string[]
  /** again: the existing code is returned. had: the existing code is unusable. shared: the codes are multi-use. */
  state: 'open' | 'again' | 'refused' | 'had' | 'shared'
}

export const isAssignable = (o: Offer) => o.state !== 'had' && o.state !== 'shared'

const isUsedUp = (v: Voucher) => v.redemption?.quantity != null && (v.redemption.redeemed_quantity ?? 0) >= v.redemption.quantity

/** Returns when the customer last used each code. */
export function useUsedOn(customer: string, held: Voucher[]): (v: Voucher) => string | undefined {
  const used = [...new Set(held.flatMap((v) => (v.redemption?.redeemed_quantity && v.campaign_id ? [v.campaign_id] : [])))]
  const lists = useQueries({ queries: used.map((campaign) => redemptions.list({ limit: 100, customer, campaign })) })
  const all = lists.flatMap((l) => l.data?.redemptions ?? [])
  return (v) => all.find((r) => r.voucher?.id === v.id && 'status' in r && r.status === 'SUCCEEDED')?.date
}

/** Reports whether assignment restricts an otherwise public code to its owner. */
const bindsToCustomer = ({ type, voucher: v }: Campaign) => type === 'STATIC' && v?.type === 'DISCOUNT_VOUCHER' && !v.holder_only

/** Reports whether the campaign has a single multi-use code. */
const isForEverybody = (c: Campaign) => bindsToCustomer(c) && c.vouchers_count === 1 && c.voucher?.redemption?.quantity !== 1

/** Queries the eligibility of the code that each campaign would assign: existing, shared or new. */
function useEligibilities(customer: string, all: Campaign[], again: (c: Campaign) => Voucher | undefined) {
  const words = useEligibilityLabels()
  const shared = all.filter(hasSharedCode)
  const lists = useQueries({ queries: shared.map((c) => codes.list({ limit: 1, campaign_id: c.id })) })
  const codeOf = (c: Campaign) => again(c) ?? lists[shared.indexOf(c)]?.data?.vouchers[0]
  const results = useQueries({ queries: all.map((c) => ({ ...codes.eligibility(codeOf(c)?.id ?? c.id, customer), enabled: !lists[shared.indexOf(c)]?.isPending })) })
  const of = (c: Campaign) => {
    const result = results[all.indexOf(c)]?.data
    return result && words(result, codeOf(c) ?? c)
  }
  return { of, asked: [...lists, ...results] }
}

/** Returns active and scheduled campaigns with a code to assign. */
export function useOffers(customer: CustomerData) {
  const { t } = useText()
  const f = useFormat()
  const warningsOf = useWarnings()
  const choices = useChoices(overview.choices({ state: 'active', campaign_type: 'DISCOUNT_COUPONS' }))
  const held = useQuery(codes.heldBy(customer.id))
  const all = (held.data && choices.items) ?? []
  const usedOn = useUsedOn(customer.id, held.data ?? [])
  const counted = all.filter((c) => c.type !== 'AUTO_UPDATE')
  const stock = useQueries({ queries: counted.map((c) => ({ ...exports.reservations(c.id), staleTime: 5000 })) })
  const hersOf = (c: Campaign) => held.data?.find((v) => v.campaign_id === c.id)
  const prospects = useEligibilities(customer.id, all, (c) => (c.join_once ? hersOf(c) : undefined))
  const offers = all.flatMap((campaign): Offer[] => {
    const prospect = prospects.of(campaign)
    if (!prospect) return []
    const offer = (state: Offer['state'], ...notes: (string | false | undefined)[]) => [{ campaign, prospect, state, notes: notes.flatMap((n) => n || []) }]
    const owned = hersOf(campaign)
    const again = owned && campaign.join_once
    const warnings = warningsOf(prospect)
    if (again && isUsedUp(owned)) return offer('had', usedOn(owned) ? t.rq.hadUsed(f.day(usedOn(owned))) : t.rq.hadOver)
    if (again && ['ended', 'paused'].includes(stateOf(owned))) return offer('had', t.rq.hadOver)
    if (isForEverybody(campaign)) return offer('shared', ...warnings, t.trace.forEverybody, warnings.length === 0 && t.rq.mayUseIt)
    const free = again ? undefined : stock[counted.indexOf(campaign)]?.data
    if (free?.free_count === 0) return []
    const often = free && bindsToCustomer(campaign) ? free.free_of_many_uses_count : 0
    // A multi-use code in a single-use campaign is meant to be shared.
    if (free?.single_use && often === free.free_count) return offer('shared', ...warnings, t.trace.onlyOften)
    return offer(prospect.refusals.length > 0 ? 'refused' : again ? 'again' : 'open', ...warnings, owned && (again ? t.rq.has : t.rq.hasOne), often > 0 && t.trace.someOften(often))
  })
  const queries = [held, ...stock, ...prospects.asked]
  const isSearching = !choices.isCurrent && !choices.error

  return { offers, choices, error: queries.find((q) => q.error)?.error, loads: isSearching || queries.some((q) => q.isLoading) }
}

const shownMax = 6

export function EligibleOffers({ customer }: { customer: CustomerData }) {
  const { t } = useText()
  const f = useFormat()
  const offer = useOffer()
  const { offers, choices, loads, ...details } = useOffers(customer)
  const error = choices.error ?? details.error
  const open = loads ? [] : offers.filter((o) => o.state === 'open')
  return (
    <Section title={t.rq.mayGet} aside={choices.hasMore ? t.lists.moreOffers : open.length > shownMax && t.rq.more(f.count(open.length - shownMax))}>
      {error && <Failed error={error} />}
      {!loads && !error && !choices.hasMore && open.length === 0 && <p className="dim pad">{t.rq.mayGetNone}</p>}
      <table className="stack"><tbody aria-busy={loads}>
        {open.slice(0, shownMax).map(({ campaign: c, prospect: { conditions, ends }, notes }) => (
          <tr key={c.id}><td className="a1">{shortName(c.name)}{notes.length > 0 && <span className="sub">{notes.join(' ')}</span>}</td><td className="a5">{offer(c)}{conditions.length > 0 && <span className="sub">{conditions.join(' · ')}</span>}{ends.length > 0 && <span className="sub">{ends.join(' ')}</span>}</td></tr>
        ))}
      </tbody></table>
    </Section>
  )
}
