import { useQuery } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import type { components } from '../../api/schema'
import { usePermission } from '../../session'
import { useText } from '../../text'

type Limit = components['schemas']['CampaignLimit']

/** The store ID for redemptions outside any store. */
export const webShop = 'brn_none'

const measures = ['redemptions', 'discount_amount', 'gift_amount', 'order_amount', 'units', 'customers', 'duration_in_months'] as const

export const measureOf = (l: Limit) => measures.find((m) => l[m] !== undefined)

export const maximumOf = (l: Limit) => l[measureOf(l) ?? 'redemptions'] ?? 0

export const isMoneyLimit = (l: Limit) => (l.discount_amount ?? l.gift_amount ?? l.order_amount) !== undefined

/** A per-store limit also applies to the online shop unless that has its own. */
export const bindsWebShop = (l: Limit, all: Limit[]) =>
  l.scope === 'per_branch' && !l.branch_id && !all.some((own) => own.branch_id === webShop && own.period === l.period && measures.some((m) => own[m] && l[m]))

export function useScopeLabel(enabled: boolean) {
  const { t } = useText()
  const places = useQuery({ ...branches.all, enabled }).data
  return ({ scope, branch_id: id }: { scope: string; branch_id?: string | undefined }, withWebShop: boolean) =>
    id === webShop ? t.rq.inWebShop : id ? t.rq.inBranch(places?.find((b) => b.id === id)?.name ?? '…') : withWebShop ? t.rq.alsoWebShop : (t.rq.scopes as Record<string, string>)[scope]
}

/** Names the location of a redemption or decline, if the project has stores. */
export function useLocationName() {
  const { t } = useText()
  const places = useQuery({ ...branches.all, enabled: usePermission()('project'), staleTime: 60_000 }).data ?? []
  return ({ branch_id: id }: { branch_id?: string | undefined }) => (id ? places.find((b) => b.id === id)?.name : places.length > 0 ? t.br.webShop : undefined)
}
