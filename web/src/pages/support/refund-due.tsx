import { useEffect, useRef, useState } from 'react'
import type { CashRefund } from '../../api/redemptions'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'

/** Holds the latest refund of a page. The router reuses pages, so it is tied to the ID that the page shows. */
export function useRefundDue(subject: string) {
  const [latest, setLatest] = useState<{ subject: string; refund: CashRefund }>()
  const show = (refund: CashRefund) => setLatest({ subject, refund })

  return [latest?.subject === subject ? latest.refund : undefined, show] as const
}

/** Asks staff to pay out the refund of a rollback, if it has one. */
export function RefundDue({ refund }: { refund: CashRefund | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const note = useRef<HTMLDivElement>(null)

  useEffect(() => {
    if (refund) note.current?.scrollIntoView({ block: 'nearest' })
  }, [refund])

  if (!refund?.amount) return null

  return (
    <div ref={note}>
      <Note tone="ok">
        <b>{t.returns.payOut(f.money(refund.amount, refund.currency))}</b>
      </Note>
    </div>
  )
}
