import { useQuery } from '@tanstack/react-query'
import * as branches from '../../api/branches'
import type { Campaign, Voucher } from '../../api/client'
import type { components } from '../../api/schema'
import { useMemberName } from '../../member-name'
import { useFormat } from '../../format'
import { useText } from '../../text'

// What people call things that the server knows by ids.

/** A card by its end: who looks over a shoulder could spend it. Of a short code that the viewer does not see, it is the end of the id. */
export const cardSuffix = (id: string, code: string) => (code === '…' ? `#${id.slice(-4)}` : `•••• ${code.slice(-4)}`)

/** "by Sam", or "by a colleague" where the viewer may not know the name. The name of a key is no person's. */
export function useActorLabel() {
  const { t } = useText()
  const colleague = useMemberName()
  return (by: components['schemas']['Actor'] | undefined) => {
    const name = by?.display_name || colleague(by?.id) || by?.name
    return by && (name ? (by.type === 'key' ? t.desk.byKey : t.desk.by)(name) : t.closing.by[by.type])
  }
}

/** Why something was done. Nobody has typed "till": a till sends it. */
export function useReason() {
  const { t } = useText()
  return (reason: string | null | undefined) => (reason === 'till' ? t.desk.atTill : (reason ?? undefined))
}

/** What a code is known by beside its text, of which most viewers see little or nothing: its campaign, or else what it takes off. */
export function useCodeDescription() {
  const { t, locale } = useText()
  const f = useFormat()
  return (v: Pick<Voucher, 'campaign' | 'discount'> | null | undefined) => {
    const { amount_off, percent_off, currency } = v?.discount ?? {}
    const worth = amount_off ? f.money(amount_off, currency) : percent_off && new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 2 }).format(percent_off / 100)
    return v?.campaign || (worth ? t.trace.off(worth) : undefined)
  }
}

/** The shop's number of an order. That of a card which a till has sold is made of ids, and a sale without a number has only its id. */
export function useOrderName() {
  const { t } = useText()
  return ({ id, source_id }: { id?: string | undefined; source_id?: string | null | undefined }) =>
    source_id && !/^v_\w+\//.test(source_id) ? source_id : (source_id ? t.desk.cardSale : t.desk.sale)((id ?? '').slice(-4))
}

/** Says where the codes of a campaign hold, if that is not everywhere. */
export function useValidLocations() {
  const { t, locale } = useText()
  const all = useQuery({ ...branches.all, staleTime: 60_000 })
  return (campaign: Campaign | undefined) => {
    const named = (all.data ?? []).filter((b) => campaign?.branch_ids?.includes(b.id))
    return named.length > 0 ? t.cart.onlyAt(new Intl.ListFormat(locale).format(named.map((b) => b.name))) : undefined
  }
}
