import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as orders from '../../api/orders'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import type { Receipt } from '../../receipt'
import { useText } from '../../text'
import { OrderDialog, OrderFailure, StoreSelect, useStore } from './order-dialog'

export function CancelOrder({ receipt }: { receipt: Receipt }) {
  const { t } = useText()

  return (
    <OrderDialog title={t.desk.cancelSale} offered={receipt.state !== 'CANCELED'}>
      {(close) => <CancelForm receipt={receipt} close={close} />}
    </OrderDialog>
  )
}

function CancelForm({ receipt: current, close }: { receipt: Receipt; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [receipt] = useState(current)
  const [key] = useState(() => crypto.randomUUID())
  const store = useStore(receipt)
  const cancel = useMutation(orders.cancel(receipt.order_id))

  const money = (amount: number) => f.money(amount, receipt.currency)
  const { refund_amount: refund = 0, spent_card_amount: spent = 0 } = cancel.data ?? {}

  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!cancel.isPending) cancel.mutate({ key, store: store.id, order_version: receipt.version })
  }

  return (
    <form className="form wide" onSubmit={submit}>
      <p>
        {t.returns.cancelLead}{' '}
        {receipt.refundable_amount ? t.returns.refundable(money(receipt.refundable_amount)) : null}
      </p>
      <StoreSelect store={store} disabled={cancel.isPending || cancel.isSuccess} />

      <div aria-live="polite">
        {cancel.isSuccess && (
          <Note tone="ok">
            {t.returns.canceled} {refund > 0 && <b>{t.returns.payOut(money(refund))}</b>}
            {spent > 0 && <span className="sub">{t.desk.cardsSpent(money(spent))}</span>}
          </Note>
        )}
      </div>
      <OrderFailure error={cancel.error} close={close} />

      <div className="acts end">
        <Button variant="default" onClick={close}>
          {cancel.isSuccess ? t.close : t.returns.keepOrder}
        </Button>
        {!cancel.isSuccess && (
          <Button type="submit" color="red.8" loading={cancel.isPending}>
            {t.desk.cancelSale}
          </Button>
        )}
      </div>
    </form>
  )
}
