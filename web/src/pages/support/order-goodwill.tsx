import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as returns from '../../api/returns'
import { useFormat } from '../../format'
import { MoneyInput } from '../../money-input'
import { Note } from '../../parts'
import type { Receipt } from '../../receipt'
import { useProject, useSession } from '../../session'
import { useText } from '../../text'
import { OrderDialog, OrderFailure, StoreSelect, useStore } from './order-dialog'
import { ReasonInput } from './reason-input'

/** Refunds an amount while the customer keeps the goods. The server enforces the daily limit. */
export function GoodwillRefund({ receipt }: { receipt: Receipt }) {
  const { t } = useText()
  const session = useSession()
  const project = useProject()
  const lacksLimit = session.goodwill_left !== undefined && !project?.goodwill_a_day

  return (
    <OrderDialog title={t.returns.goodwill} offered={receipt.state === 'PAID' && Boolean(receipt.refundable_amount)}>
      {(close) => (lacksLimit ? <p>{t.returns.goodwillNotYet}</p> : <GoodwillForm receipt={receipt} close={close} />)}
    </OrderDialog>
  )
}

function GoodwillForm({ receipt: current, close }: { receipt: Receipt; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [receipt] = useState(current)
  const [key] = useState(() => crypto.randomUUID())
  const [typed, setTyped] = useState('')
  const [reason, setReason] = useState('')
  const store = useStore(receipt)
  const record = useMutation(returns.record(receipt.order_id))

  const { currency, refundable_amount: most = 0 } = receipt
  const amount = f.amount(typed, currency) ?? 0
  const isLocked = record.isPending || record.isSuccess
  const refundable = t.returns.refundable(f.money(most, currency))
  const problem =
    amount > most
      ? refundable
      : typed !== '' && amount === 0 && f.notMoney(typed, t.desk.sumUnclear, t.otherMoney, currency)

  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (amount > 0 && !problem && !isLocked)
      record.mutate({ key, store: store.id, order_version: receipt.version, amount, reason })
  }

  return (
    <form className="form wide" onSubmit={submit}>
      <p>{t.returns.goodwillLead}</p>
      <MoneyInput
        label={t.amount}
        description={refundable}
        value={typed}
        error={problem}
        disabled={isLocked}
        required
        data-autofocus
        onText={setTyped}
      />
      <StoreSelect store={store} disabled={isLocked} />
      <ReasonInput value={reason} disabled={isLocked} onChange={(e) => setReason(e.currentTarget.value)} />

      <div aria-live="polite">
        {record.data && (
          <Note tone="ok">
            {t.returns.goodwillRecorded} <b>{t.returns.payOut(f.money(record.data.refund_amount, currency))}</b>
          </Note>
        )}
      </div>
      <OrderFailure error={record.error} close={close} />

      <div className="acts end">
        <Button variant="default" onClick={close}>
          {record.isSuccess ? t.close : t.cancel}
        </Button>
        {!record.isSuccess && (
          <Button type="submit" loading={record.isPending}>
            {t.returns.goodwillConfirm}
          </Button>
        )}
      </div>
    </form>
  )
}
