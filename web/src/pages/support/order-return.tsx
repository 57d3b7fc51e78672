import { Button, Checkbox, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as returns from '../../api/returns'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import type { Receipt } from '../../receipt'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import '../offers/offers.css'
import { discountsOf } from './line-discounts'
import { OrderDialog, OrderFailure, StoreSelect, useStore } from './order-dialog'
import { LineDiscounts } from './order-items'
import {
  hasUnitemizedCharges,
  isReturnable,
  nameOf,
  priceOf,
  quantityFor,
  retainedQuantity,
  returnedLine,
} from '../../order-lines'
import { ReasonInput } from './reason-input'
import { RefundBreakdown } from './refund-breakdown'

type Order = components['schemas']['OrderCalculated']
type Line = components['schemas']['OrderItemCalculated']
type Selection = { quantities: string[]; rest: boolean; policy: 'KEEP' | 'RECOMPUTE'; reason: string }

type Props = {
  order: Order
  receipt: Receipt
  redemptions: components['schemas']['Redemption'][]
}

/** Returns items after previewing their refund. */
export function ReturnItems({ offered, ...shown }: Props & { offered: boolean }) {
  const { t } = useText()
  const { items, amount, returned_amount: returned } = shown.receipt

  return (
    <OrderDialog title={t.returns.title} offered={offered && (items.some(isReturnable) || returned < amount)}>
      {(close) => <ReturnForm {...shown} close={close} />}
    </OrderDialog>
  )
}

/** Parses a quantity of at most the line's remaining units. An empty field is zero. */
function readQuantity(typed: string | undefined, line: Line): number | undefined {
  const quantity = quantityFor(line, typed || '0')
  return quantity !== undefined && quantity <= retainedQuantity(line) ? quantity : undefined
}

/** Builds the request, or returns undefined if a quantity is invalid. */
function requestOf({ items: lines = [], version }: Order, { quantities, ...options }: Selection) {
  const items = []
  for (const [position, line] of lines.entries()) {
    const quantity = readQuantity(quantities[position], line)
    if (quantity === undefined) return undefined
    if (quantity > 0) items.push({ ...returnedLine(line), quantity })
  }

  return { ...options, items, order_version: version }
}

function ReturnForm({ redemptions, close, ...current }: Props & { close: () => void }) {
  const { t } = useText()
  const [{ order, receipt }] = useState(current) // recording the return changes the quantities
  const lines = order.items ?? []
  const [selection, setSelection] = useState<Selection>({
    quantities: lines.map(() => ''),
    rest: false,
    policy: 'KEEP',
    reason: '',
  })
  const [submitted, setSubmitted] = useState(false)
  const store = useStore(receipt)

  // One key per dialog: if a response is lost, not even an edited retry can refund twice.
  const [key] = useState(() => crypto.randomUUID())
  const preview = useMutation(returns.preview(order.id ?? ''))
  const record = useMutation(returns.record(order.id ?? ''))

  const request = requestOf(order, selection)
  const isEmpty = request?.items.length === 0 && !request.rest
  const isLocked = record.isPending || record.isSuccess
  const refund = record.data ?? preview.data
  const error = record.error ?? preview.error

  const edit = (changes: Partial<Selection>) => {
    setSelection({ ...selection, ...changes })
    preview.reset()
    record.reset()
  }

  const submit = (e: FormEvent) => {
    e.preventDefault()
    setSubmitted(true)
    if (!request || isEmpty || isLocked) return

    if (preview.isSuccess) record.mutate({ ...request, key, store: store.id })
    else preview.mutate(request)
  }

  const policies = [
    { value: 'KEEP' as const, label: t.returns.keep, disabled: isLocked },
    { value: 'RECOMPUTE' as const, label: t.returns.recompute, help: t.returns.recomputeHelp, disabled: isLocked },
  ]

  return (
    <form className="form wide" onSubmit={submit}>
      <p>{t.returns.lead}</p>
      <Quantities
        order={order}
        redemptions={redemptions}
        values={selection.quantities}
        disabled={isLocked}
        onChange={(quantities) => edit({ quantities })}
      />
      {hasUnitemizedCharges(receipt) && (
        <Checkbox
          label={lines.length > 0 ? t.returns.otherCharges : t.returns.wholeOrder}
          checked={selection.rest}
          disabled={isLocked}
          onChange={(e) => edit({ rest: e.currentTarget.checked })}
        />
      )}
      {lines.length > 0 && (
        <Choice
          label={t.returns.policy}
          value={selection.policy}
          options={policies}
          onChange={(policy) => edit({ policy })}
        />
      )}
      {receipt.state === 'UNPAID' && (
        <Checkbox label={t.returns.wasPaid} description={t.returns.wasPaidHelp} required disabled={isLocked} />
      )}
      <StoreSelect store={store} disabled={isLocked} />
      <ReasonInput
        value={selection.reason}
        disabled={isLocked}
        onChange={(e) => edit({ reason: e.currentTarget.value })}
      />

      {submitted && isEmpty && <Note tone="bad">{t.returns.nothingSelected}</Note>}
      <div aria-live="polite">{refund && <RefundBreakdown refund={refund} />}</div>
      <OrderFailure error={error} close={close} />

      <div className="acts end">
        <Button variant="default" onClick={close}>
          {record.isSuccess ? t.close : t.cancel}
        </Button>
        {!record.isSuccess && (
          <Button type="submit" loading={preview.isPending || record.isPending}>
            {preview.isSuccess ? t.returns.confirm : t.returns.preview}
          </Button>
        )}
      </div>
    </form>
  )
}

type QuantitiesProps = Pick<Props, 'order' | 'redemptions'> & {
  values: string[]
  disabled: boolean
  onChange: (values: string[]) => void
}

function Quantities({
  order: { items: lines = [], currency },
  redemptions,
  values,
  disabled,
  onChange,
}: QuantitiesProps) {
  const { t } = useText()
  const f = useFormat()
  const returnable = [...lines.entries()].filter(([, line]) => isReturnable(line))
  if (returnable.length === 0) return null

  return (
    <table>
      <thead>
        <tr>
          <th>{t.desk.item}</th>
          <th className="num">{t.returns.returnable}</th>
          <th className="num">{t.returns.quantity}</th>
        </tr>
      </thead>
      <tbody>
        {returnable.map(([position, line]) => {
          const name = nameOf(line, t.desk.shipping) ?? t.desk.item
          const price = priceOf(line)
          const remaining = f.count(retainedQuantity(line))

          return (
            <tr key={position}>
              <td>
                {name}
                {price !== undefined && (
                  <span className="sub">
                    {f.count(line.quantity ?? 1)} × {f.money(price, currency)}
                  </span>
                )}
                <LineDiscounts discounts={discountsOf(line, redemptions)} currency={currency} />
              </td>
              <td className="num">{remaining}</td>
              <td className="num few">
                <TextInput
                  aria-label={t.returns.quantityOf(name)}
                  value={values[position] ?? ''}
                  placeholder="0"
                  error={readQuantity(values[position], line) === undefined && t.returns.badQuantity(remaining)}
                  disabled={disabled}
                  inputMode={line.measured ? 'decimal' : 'numeric'}
                  autoComplete="off"
                  onChange={(e) => onChange(values.with(position, e.currentTarget.value))}
                />
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
