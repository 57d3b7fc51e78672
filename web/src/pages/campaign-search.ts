import { useNavigate, useSearch } from '@tanstack/react-router'
import * as overview from '../api/overview'
import { isDay, startOfDay } from '../days'
import { useFormat } from '../format'

export const states = ['running', 'scheduled', 'paused', 'draft', 'ended'] as const
export const kinds = ['DISCOUNT_COUPONS', 'GIFT_VOUCHERS', 'PROMOTION', 'LOYALTY_PROGRAM', 'REFERRAL_PROGRAM'] as const
export const orders = ['-this_week', 'start_date', '-updated_at'] as const

/** The URL parameters of the Campaigns list. /promotions is that list with a fixed kind. */
export type CampaignSearch = { q: string; page: number } & {
  [name in 'state' | 'kind' | 'from' | 'until' | 'sort']?: string | undefined
}

/** Reads the list's parameters and its query. A change returns to the first page. */
export function useCampaignSearch() {
  const { zone } = useFormat()
  const navigate = useNavigate()
  const place: CampaignSearch = { q: '', page: 1, ...(useSearch({ strict: false }) as Partial<CampaignSearch>) }

  const state = [...states, 'archived' as const].find((known) => known === place.state)
  const kind = kinds.find((known) => known === place.kind)
  const order = orders.find((known) => known === place.sort)

  const after = place.from && isDay(place.from) && startOfDay(place.from, zone)
  const before = place.until && isDay(place.until) && startOfDay(place.until, zone, 1)

  const hasFilters = Boolean(state || after || before)
  const hidesEnded = !hasFilters && !place.q

  const query: overview.Query = {
    limit: overview.pageSize,
    page: place.page,
    search: place.q,
    ...(hidesEnded ? { state: 'open' } : state && { state }),
    ...(kind && { campaign_type: kind }),
    ...(order && { order }),
    ...(after && { valid_after: after }),
    ...(before && { valid_before: before }),
  }

  return {
    place,
    kind,
    query,
    hasFilters,
    hidesEnded,
    go: (next: Partial<CampaignSearch>, replace = false) =>
      void navigate({ to: '.', search: { ...place, page: 1, ...next }, replace }),
    setKind: (next: string) =>
      void navigate({ to: '/campaigns', search: { q: place.q, page: 1, state, kind: next || undefined } }),
  }
}
