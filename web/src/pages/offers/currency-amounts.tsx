import { Button, CloseButton, NativeSelect, TextInput } from '@mantine/core'
import { useFormat } from '../../format'
import { useText } from '../../text'
import type { CurrencyAmount } from '../../offer-form/offer-types'
import './wizard.css'

type Props = { label: string; help: string; rows: CurrencyAmount[]; error: string | undefined; onChange: (rows: CurrencyAmount[]) => void }

/** Amounts in currencies other than the project's. */
export function CurrencyAmounts({ label, help, rows, error, onChange }: Props) {
  const { t } = useText()
  const f = useFormat()
  const unused = (currency: string) => currency !== f.currency && !rows.some((row) => row.currency === currency)
  const all = Intl.supportedValuesOf('currency')
  const next = ['EUR', 'USD', 'GBP', ...all].find(unused)
  return (
    <div className="field-stack">
      {rows.map((row, i) => (
        <div key={i} className="currency-row">
          <NativeSelect aria-label={t.wizard.currency} value={row.currency} data={all.filter((currency) => currency === row.currency || unused(currency))}
            onChange={(e) => onChange(rows.with(i, { ...row, currency: e.currentTarget.value }))} />
          <TextInput aria-label={t.wizard.amountIn(row.currency)} inputMode="decimal" autoComplete="off" value={row.amount} error={!f.amount(row.amount, row.currency) && error}
            onChange={(e) => onChange(rows.with(i, { ...row, amount: e.currentTarget.value }))} />
          <CloseButton size="lg" aria-label={t.wizard.remove(row.currency)} onClick={() => onChange(rows.toSpliced(i, 1))} />
        </div>
      ))}
      {rows.length > 0 && <p className="sub">{help}</p>}
      {next && <Button variant="default" size="compact-sm" onClick={() => onChange([...rows, { currency: next, amount: '' }])}>{label}</Button>}
    </div>
  )
}
