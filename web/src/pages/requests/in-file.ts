import { useQuery } from '@tanstack/react-query'
import type { Voucher } from '../../api/client'
import * as exports from '../../api/exports'
import { useMay } from '../../session'

/** The file for which a code of a campaign is kept, if it is. */
export function useFileOf(campaign: string) {
  const kept = useQuery({ ...exports.kept(campaign), enabled: useMay()('offers'), staleTime: 10_000 }).data
  return (v: Voucher) => {
    const made = Date.parse(v.created_at)
    if (v.holder_id || v.redemption?.redeemed_quantity) return undefined
    return kept?.files.find((one) => one.codes_made.some((s) => (!s.after || Date.parse(s.after) < made) && made <= Date.parse(s.until)))
  }
}
