import { Button, Checkbox, TextInput } from '@mantine/core'
import { useState, type ComponentType } from 'react'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { CurrencyAmounts } from './currency-amounts'
import { DiscountOptions } from './discount-options'
import { Choice } from './fields'
import { canBeCapped, canRepeatPerSpent, hasFixedValue, isSale, perIn, readCount, readDiscount, readPerSpent, spendUnit, type Form } from '../../offer-form/form'
import { GiftField } from './gift-field'
import { giftEffects, type BundleRow, type OfferType } from '../../offer-form/offer-types'
import type { StepProps } from './problems'
import { ProductField } from './product-field'

const fieldsByOffer: Record<OfferType, ComponentType<StepProps>> = {
  order: AmountOff, products: AmountOff, shipping: FreeShipping, buyGet: BuyGet, gift: Gift, flash: FlashSale,
  bundle: Bundle, subscription: AmountOff, cards: GiftCards, loyalty: Loyalty, referral: Referral,
}

/** The fields that define the value of the selected offer type. */
export function ValueStep(step: StepProps) {
  return <><DiscountFields {...step} /><OfferLimits {...step} /></>
}

/** The same without the campaign's limits. */
export function DiscountFields(step: StepProps) {
  const Fields = fieldsByOffer[step.form.offer]
  return <><Fields {...step} /><DiscountOptions {...step} /></>
}

type TextField = { [K in keyof Form]: string extends Form[K] ? K : never }[keyof Form]

export function NumberField({ form, wrong, set, field, label, help, unit }: StepProps & { field: TextField; label: string; help?: string; unit?: string }) {
  return <UnitInput label={label} description={help} unit={unit} inputMode={unit ? 'decimal' : 'numeric'} autoComplete="off"
    value={form[field]} error={wrong[field]} onChange={(e) => set({ [field]: e.currentTarget.value })} />
}

const Products = ({ form, wrong, set }: StepProps) => <ProductField value={form.targets} error={wrong.targets} onChange={(targets) => set({ targets })} />

/** A percentage or an amount. A bare number prompts for its unit. */
export function DiscountField({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const f = useFormat()
  return (
    <>
      <TextInput label={t.o.takesOff} description={t.o.takesOffHelp(f.money(f.amount('5') ?? 500))} value={form.off} error={wrong.off} onChange={(e) => set({ off: e.currentTarget.value, unit: '' })} />
      {(readDiscount(form, f.amount) === 'unit' || form.unit) && (
        <Choice label={t.o.percentOrMoney(form.off.trim())} value={form.unit} error={wrong.unit} onChange={(unit) => set({ unit })}
          options={[{ value: 'percent', label: t.o.percentUnit }, { value: 'money', label: t.o.moneyUnit(f.currency) }]} />
      )}
    </>
  )
}

function OtherCurrencies({ form, wrong, set }: StepProps) {
  const { wizard: w } = useText().t
  const f = useFormat()
  if (!hasFixedValue(form, f.amount)) return null
  return <CurrencyAmounts label={w.addValue} help={w.valuesHelp} rows={form.values} error={wrong.values} onChange={(values) => set({ values, currency: form.currency || f.currency })} />
}

function AmountOff(step: StepProps) {
  const { form, wrong, set } = step
  const { t } = useText()
  const f = useFormat()
  const [pers] = useState<Form['per'][]>(form.per === 'line' ? ['order', 'piece', 'line'] : ['order', 'piece'])
  const setScope = (products: 'all' | 'some') => set({ products, ...(form.offer !== 'subscription' && { offer: products === 'all' ? 'order' : 'products' }) })
  return (
    <>
      <DiscountField {...step} />
      <Choice label={t.o.products} value={form.products} error={wrong.products} onChange={setScope}
        options={[{ value: 'all', label: t.o.productsAll }, { value: 'some', label: t.o.productsSome, more: <Products {...step} /> }]} />
      {perIn(form, f.amount) && !isSale(form) && <Choice label={t.o.per} value={form.per} onChange={(per) => set({ per })} options={pers.map((value) => ({ value, label: t.o.perNames[value], help: t.o.perHelp[value] }))} />}
      {canBeCapped(form, f.amount) && (
        <Choice label={t.o.cap} value={form.capped} error={wrong.capped} onChange={(capped) => set({ capped })} options={[
          { value: 'yes', label: t.o.capYes, more: <UnitInput aria-label={t.o.capField} value={form.cap} error={wrong.cap} inputMode="decimal" unit={f.currency} onChange={(e) => set({ cap: e.currentTarget.value })} /> },
          { value: 'no', label: t.o.capNo },
        ]} />
      )}
      {canRepeatPerSpent(form, f.amount) && <NumberField {...step} field="perSpent" label={t.wizard.perSpent} help={t.wizard.perSpentHelp} unit={f.currency} />}
      {!readPerSpent(form, f.amount) && <OtherCurrencies {...step} />}
    </>
  )
}

function FreeShipping() {
  const { wizard: w } = useText().t
  return <><p>{w.shippingHelp}</p><p className="dim">{w.shippingWithCode}</p></>
}

function GiftCards(step: StepProps) {
  const { t } = useText()
  const f = useFormat()
  return <NumberField {...step} field="off" label={t.o.onCard} unit={f.currency} />
}

function BuyGet(step: StepProps) {
  const { form, wrong, set } = step
  const { t } = useText()
  const w = t.wizard
  return (
    <>
      <fieldset className="field-group">
        <legend>{w.customerBuys}</legend>
        <NumberField {...step} field="buyQuantity" label={w.quantity} />
        <Products {...step} />
      </fieldset>
      <fieldset className="field-group">
        <legend>{w.customerGets}</legend>
        <NumberField {...step} field="getQuantity" label={w.quantity} help={w.getHelp} />
        <Choice label={t.o.products} value={form.getFrom} onChange={(getFrom) => set({ getFrom })} options={[
          { value: 'same', label: w.sameProducts, help: w.cheapestFirst },
          { value: 'sets', label: w.perSet, help: w.perSetHelp },
          { value: 'other', label: w.otherProducts, help: w.expensiveFirst, more: <ProductField value={form.getTargets} error={wrong.getTargets} onChange={(getTargets) => set({ getTargets })} /> },
        ]} />
        <NumberField {...step} field="getPercent" label={t.o.takesOff} help={w.percentHelp} unit="%" />
      </fieldset>
      <Checkbox label={t.o.perNames.order} checked={form.oncePerOrder} onChange={(e) => set({ oncePerOrder: e.currentTarget.checked })} />
    </>
  )
}

function Gift(step: StepProps) {
  const { form, wrong, set } = step
  const { wizard: w } = useText().t
  return (
    <>
      <GiftField value={form.gift} error={wrong.gift} onChange={(gift) => set({ gift })} />
      <NumberField {...step} field="getQuantity" label={w.quantity} />
      <Choice label={w.giftInCart} value={form.giftEffect} onChange={(giftEffect) => set({ giftEffect })} options={giftEffects.map((value) => ({ value, label: w.giftEffects[value] }))} />
    </>
  )
}

function Pricing({ priceLabel, discountLabel, ...step }: StepProps & { priceLabel: string; discountLabel: string }) {
  const { wizard: w } = useText().t
  const f = useFormat()
  return (
    <Choice label={w.pricing} value={step.form.pricing} onChange={(pricing) => step.set({ pricing, values: [] })} options={[
      { value: 'price', label: w.fixedPrice, more: <><NumberField {...step} field="price" label={priceLabel} unit={f.currency} /><OtherCurrencies {...step} /></> },
      { value: 'discount', label: discountLabel, more: <><DiscountField {...step} /><OtherCurrencies {...step} /></> },
    ]} />
  )
}

/** The limits that define an offer type. They belong to the campaign, even if its discount belongs to a tier. */
export function OfferLimits(step: StepProps) {
  const { t } = useText()
  const w = t.wizard
  if (step.form.offer === 'flash') {
    return <><NumberField {...step} field="units" label={w.units} help={w.unitsHelp} /><NumberField {...step} field="unitsPerCustomer" label={w.unitsPerCustomer} help={t.o.personHelp} /></>
  }
  if (step.form.offer === 'subscription') {
    return <><NumberField {...step} field="months" label={w.months} help={w.monthsHelp} /><NumberField {...step} field="subscribers" label={w.subscribers} help={w.subscribersHelp} /></>
  }
  return null
}

function FlashSale(step: StepProps) {
  const { wizard: w } = useText().t
  return <><Pricing {...step} priceLabel={w.salePrice} discountLabel={w.unitDiscount} /><Products {...step} /></>
}

const bundleItemsMax = 5

function Bundle(step: StepProps) {
  const { form: { bundle }, wrong, set } = step
  const { wizard: w } = useText().t
  const update = (i: number, row: BundleRow) => set({ bundle: bundle.with(i, row) })
  return (
    <>
      {bundle.map((row, i) => (
        <fieldset key={i} className="field-group">
          <legend>{w.bundleItem(i + 1)}</legend>
          <TextInput label={w.quantity} inputMode="numeric" autoComplete="off" value={row.quantity} error={wrong.bundle && !readCount(row.quantity) && w.badQuantity}
            onChange={(e) => update(i, { ...row, quantity: e.currentTarget.value })} />
          <ProductField value={row.targets} error={row.targets.length === 0 ? wrong.bundle : undefined} onChange={(targets) => update(i, { ...row, targets })} />
          {(bundle.length > 1 || row.fullPrice) && <Checkbox label={w.fullPrice} checked={row.fullPrice} onChange={(e) => update(i, { ...row, fullPrice: e.currentTarget.checked })} />}
          {bundle.length > 1 && <Button variant="default" onClick={() => set({ bundle: bundle.toSpliced(i, 1) })}>{w.removeItem(i + 1)}</Button>}
        </fieldset>
      ))}
      {bundle.length < bundleItemsMax && <Button variant="default" onClick={() => set({ bundle: [...bundle, { quantity: '1', targets: [], fullPrice: false }] })}>{w.addItem}</Button>}
      <Pricing {...step} priceLabel={w.bundlePrice} discountLabel={w.bundleDiscount} />
    </>
  )
}

function Loyalty(step: StepProps) {
  const { wizard: w } = useText().t
  const f = useFormat()
  return (
    <>
      <NumberField {...step} field="points" label={w.pointsPer(f.money(spendUnit(f.amount)))} help={w.pointsHelp} />
      <NumberField {...step} field="rewardPoints" label={w.rewardPoints} />
      <NumberField {...step} field="reward" label={w.rewardValue} help={w.rewardHelp} unit={f.currency} />
    </>
  )
}

function Referral(step: StepProps) {
  const { wizard: w } = useText().t
  const f = useFormat()
  return (
    <>
      <fieldset className="field-group"><legend>{w.friendGets}</legend><DiscountField {...step} /></fieldset>
      <fieldset className="field-group"><legend>{w.referrerGets}</legend><NumberField {...step} field="reward" label={w.rewardValue} help={w.rewardHelp} unit={f.currency} /></fieldset>
      <p className="dim">{w.referralHelp}</p>
    </>
  )
}
