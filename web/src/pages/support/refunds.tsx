import { useQueries, useQuery } from '@tanstack/react-query'
import * as codes from '../../api/codes'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import type { components } from '../../api/schema'
import { Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { RedemptionRows } from './rows'

type Entry = components['schemas']['RedemptionList']['redemptions'][number]

/**
 * Rollbacks of an order or one redemption, listed by order number. Without a number, full rollbacks
 * come from the order and partial ones from its codes.
 */
export function Refunds({ order, codes: used, of }: { order: string | undefined; codes: string[]; of?: string }) {
  const { t } = useText()
  const may = usePermission()
  const whole = useQuery({ ...orders.one(order ?? ''), enabled: Boolean(order) })
  const number = whole.data?.source_id ?? ''
  const onOrder = Object.values(whole.data?.redemptions ?? {})
  const listed = useQuery({ ...redemptions.ofOrder(number), enabled: number !== '' })
  const named = useQueries({ queries: (number ? [] : onOrder).flatMap((r) => r.rollback_stacked ?? r.rollback_id ?? []).map(redemptions.one) })
  const ofCodes = useQueries({ queries: (may('code') && (!order || (whole.data && !number)) ? [...new Set(used)] : []).map(codes.uses) })
  const all = [...(listed.data ?? []), ...named.flatMap((entry) => (entry.data ? [entry.data as Entry] : [])), ...ofCodes.flatMap((entry) => entry.data?.redemption_entries ?? [])]
  const wanted = of ? [of] : onOrder.flatMap((r) => r.stacked ?? [r.related_object_id])
  const back = [...new Map(all.filter((r) => r.object === 'redemption_rollback' && (r.voucher ?? r.promotion_tier) && wanted.includes(r.redemption)).map((r) => [r.id, r])).values()]
  const failed = [whole, listed, ...named].find((q) => q.error) // ignores codes, which may be deleted
  if (failed) return <Failed error={failed.error} again={() => void failed.refetch()} />
  return back.length > 0 && <Section title={t.desk.givenBackWhy}><table className="stack"><RedemptionRows redemptions={back} /></table></Section>
}
