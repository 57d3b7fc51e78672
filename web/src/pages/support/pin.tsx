import { useState } from 'react'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'

/** Shows a PIN's lockout state, and generates a new PIN that is displayed once. */
export function PIN({ card }: { card: Voucher }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const [drawn, setDrawn] = useState<string>()
  const changes = may('codes', 'change') && (card.type === 'DISCOUNT_VOUCHER' ? card.has_pin : may('balances', 'change'))
  if (!changes && !card.pin_wait_until) return null
  return (
    <div className="pad">
      {card.pin_wait_until && <Note tone="bad">{t.pin.waits(f.time(card.pin_wait_until))}</Note>}
      {drawn && <Note tone="ok">{t.pin.drawn(drawn)}</Note>}
      <div className="acts">
        {card.pin_wait_until && may('goodwill', 'change') && <ActionButton label={t.pin.endWait} question={t.pin.endWaitSure} change={codes.unlockPIN(card.id)} />}
        {changes && <ActionButton aside label={t.pin.draw} question={t.pin.drawSure} change={codes.generatePIN(card.id)} then={(now) => setDrawn(now.pin)} />}
        {changes && card.has_pin && <ActionButton aside label={t.pin.remove} question={t.pin.removeSure} danger change={codes.removePIN(card.id)} then={() => setDrawn(undefined)} />}
      </div>
    </div>
  )
}
