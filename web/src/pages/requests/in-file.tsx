import { useQuery } from '@tanstack/react-query'
import type { Voucher } from '../../api/client'
import * as exports from '../../api/exports'
import { useMay } from '../../session'
import { useText } from '../../text'

/** Says of a code that it is kept, and for which file. */
export function InFile({ code: v }: { code: Voucher }) {
  const { t } = useText()
  const free = !v.holder_id && !v.redemption?.redeemed_quantity
  const reads = useMay()('offers')
  const kept = useQuery({ ...exports.kept(v.campaign_id ?? ''), enabled: reads && free && Boolean(v.campaign_id), staleTime: 10_000 }).data
  const made = Date.parse(v.created_at)
  const file = free && kept?.files.find((one) => one.codes_made.some((s) => (!s.after || Date.parse(s.after) < made) && made <= Date.parse(s.until)))
  return file ? <span className="sub">{[t.rq.inAFile, file.purpose].filter(Boolean).join(': ')}</span> : null
}
