import { useQuery } from '@tanstack/react-query'
import type { Campaign, Voucher } from '../../api/client'
import * as exports from '../../api/exports'
import { usePermission } from '../../session'

/** Finds the export that reserves a code. Exports contain only available codes. */
export function useExportOf({ id, expiration_date: end }: Campaign) {
  const { data: reservations, dataUpdatedAt } = useQuery({ ...exports.reservations(id), enabled: usePermission()('offers'), staleTime: 10_000 })
  return (v: Voucher) => {
    const createdAt = Date.parse(v.created_at)
    const isExpired = v.expiration_date != null && Date.parse(v.expiration_date) <= dataUpdatedAt && v.expiration_date !== end // the code's own expiration
    if (v.holder_id || v.redemption?.redeemed_quantity || v.active === false || isExpired) return undefined
    const worksOnce = v.redemption?.quantity === 1
    return reservations?.files.find((file) => (worksOnce || !file.single_use_only) && file.codes_made.some((s) => (!s.after || Date.parse(s.after) < createdAt) && createdAt <= Date.parse(s.until)))
  }
}
