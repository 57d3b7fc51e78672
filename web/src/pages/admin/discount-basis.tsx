import { useState } from 'react'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { Choice } from '../offers/fields'

/** Upgrades the `evaluation` of an older project. Only the API can lower it, because that disables features. */
export function DiscountBasis({ value, onChange }: { value: string; onChange: (evaluation: string) => void }) {
  const { t } = useText()
  const f = useFormat()
  const [initial] = useState(Number(value)) // the field stays on the page after an upgrade is saved
  const money = (units: string) => f.money(f.amount(units))

  const options = [
    { value: '3', label: t.u.countsProducts, help: t.u.countsProductsHelp },
    { value: '2', label: t.u.countsGoods, help: t.u.countsGoodsHelp(money('6'), money('60'), money('10')) },
    { value: '1', label: t.u.countsAll, help: t.u.countsAllHelp(money('7')) },
  ].filter((option) => Number(option.value) >= initial)

  return options.length > 1 && <Choice label={t.u.counts} value={value} options={options} onChange={onChange} />
}
