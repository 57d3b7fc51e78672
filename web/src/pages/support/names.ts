import { useQuery } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import type { Campaign, Voucher } from '../../api/client'
import type { components } from '../../api/schema'
import { useMemberName } from '../../member-name'
import { useFormat } from '../../format'
import { useText } from '../../text'

// Display names for resources.

/** Masks a card code against onlookers. A fully hidden code uses the end of its ID. */
export const cardSuffix = (id: string, code: string) => (code === '…' ? `#${id.slice(-4)}` : `•••• ${code.slice(-4)}`)

/** "by Sam", or a generic label if the name is hidden. API keys are not shown as people. */
export function useActorLabel() {
  const { t } = useText()
  const colleague = useMemberName()
  return (by: components['schemas']['Actor'] | undefined) => {
    const name = by?.display_name || colleague(by?.id) || by?.name
    return by && (name ? (by.type === 'key' ? t.desk.byKey : t.desk.by)(name) : t.closing.by[by.type])
  }
}

/** Formats a reason. The POS sends "till" automatically. */
export function useReason() {
  const { t } = useText()
  return (reason: string | null | undefined) => (reason === 'till' ? t.desk.atTill : (reason ?? undefined))
}

/** Identifies a masked code by its campaign, or else its benefit. */
export function useCodeDescription() {
  const { t, locale } = useText()
  const f = useFormat()
  return (v: Pick<Voucher, 'campaign' | 'discount'> | null | undefined) => {
    const { amount_off, percent_off, currency } = v?.discount ?? {}
    const worth = amount_off ? f.money(amount_off, currency) : percent_off && new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 2 }).format(percent_off / 100)
    return v?.campaign || (worth ? t.trace.off(worth) : undefined)
  }
}

/** Returns an order's display name. POS card sales have generated numbers, and some orders have only an ID. */
export function useOrderName() {
  const { t } = useText()
  return ({ id, source_id }: { id?: string | undefined; source_id?: string | null | undefined }) =>
    source_id && !/^v_\w+\//.test(source_id) ? source_id : (source_id ? t.desk.cardSale : t.desk.sale)((id ?? '').slice(-4))
}

/** Describes a campaign's store restriction, if any. */
export function useValidLocations() {
  const { t, locale } = useText()
  const all = useQuery({ ...branches.all, staleTime: 60_000 })
  return (campaign: Campaign | undefined) => {
    const named = (all.data ?? []).filter((b) => campaign?.branch_ids?.includes(b.id))
    return named.length > 0 ? t.cart.onlyAt(new Intl.ListFormat(locale).format(named.map((b) => b.name))) : undefined
  }
}
