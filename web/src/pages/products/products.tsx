import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useRef, useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { useChoices } from '../../api/choices'
import * as products from '../../api/products'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, Failed } from '../../parts'
import { Picker } from '../../picker'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { useCampaignName } from '../offers/campaign-picker'

type Product = components['schemas']['Product']

export function Products() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { q, cursor, tab } = useSearch({ from: '/in/products' })
  const navigate = useNavigate({ from: '/products' })
  const [isAdding, setAdding] = useState(false)
  const list = useQuery(products.page(q, cursor))
  const change = may('offers', 'change')
  return (
    <>
      <div className="filters">
        <Search value={q} label={t.g.searchProducts} onSearch={(next) => void navigate({ search: { tab, q: next, cursor: '' } })} />
        {change && <div className="acts"><Button variant="default" onClick={() => setAdding(true)}>{t.g.addProduct}</Button></div>}
      </div>
      <List query={list} items={list.data?.products} paging={{ cursor, go: (next: string) => void navigate({ search: { tab, q, cursor: next } }) }}
        empty={<EmptyState title={q ? t.nothingFound : t.g.noProducts}>{!q && <p>{t.g.noProductsHelp}</p>}</EmptyState>}
        head={<tr><th>{t.g.product}</th><th>{t.g.inShop}</th><th className="num">{t.g.price}</th></tr>}>
        <tbody>
          {list.data?.products.map((p) => (
            <tr key={p.id}>
              <td className="a1"><Link to="/products/$id" params={{ id: p.id }} className="row">{p.name || p.source_id || p.id}</Link>{(p.skus?.total ?? 0) > 0 && <span className="sub">{t.g.variants(p.skus?.total ?? 0)}</span>}</td>
              <td className="mono a3">{p.source_id}</td>
              <td className="num a2">{p.price != null && f.money(p.price)}</td>
            </tr>
          ))}
        </tbody>
      </List>
      {isAdding && <EditProduct product={undefined} close={() => setAdding(false)} />}
    </>
  )
}

export function EditProduct({ product: p, close }: { product: Product | undefined; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const navigate = useNavigate()
  const [name, setName] = useState(p?.name ?? '')
  const [id, setId] = useState('')
  const [price, setPrice] = useState(p?.price != null ? f.field(p.price) : '')
  const [minPrice, setMinPrice] = useState(p?.min_price ? f.field(p.min_price) : '')
  const [wrong, setWrong] = useState<{ price?: boolean; minPrice?: boolean; least?: boolean; most?: boolean }>({})
  const gives = usePermission()('balances', 'change')
  const [campaign, setCampaign] = useState(p?.gift_card?.campaign ?? '')
  const cardCampaign = useQuery({ ...campaigns.one(campaign), enabled: gives && campaign !== '' })
  const currency = cardCampaign.data?.voucher?.gift?.currency ?? f.currency
  const [typed, setTyped] = useState<{ least?: string; most?: string }>({})
  const shown = (minor: number | undefined) => (minor === undefined ? '' : f.field(minor, currency))
  const bounds = { least: typed.least ?? shown(p?.gift_card?.min_amount), most: typed.most ?? shown(p?.gift_card?.max_amount) }
  const idField = useRef<HTMLInputElement>(null)
  const make = useMutation({ ...products.create, onSuccess: close, onError: (e) => e instanceof products.Taken && idField.current?.focus() })
  const save = useMutation({ ...products.save(p?.id ?? ''), onSuccess: close })
  const taken = make.error instanceof products.Taken && t.g.idTaken(make.error.by)
  const error = taken ? null : (make.error ?? save.error)
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const amount = price.trim() ? f.amount(price) : null
    const floor = minPrice.trim() ? f.amount(minPrice) : null
    const [least, most, sells] = [f.amount(bounds.least, currency) ?? 0, f.amount(bounds.most, currency) ?? 0, gives && campaign !== '']
    const found = { price: amount === undefined, minPrice: floor === undefined, least: sells && least < 1, most: sells && most < 1 }
    setWrong(found)
    if (amount === undefined || floor === undefined || found.least || found.most) return
    const card = gives ? { gift_card: sells ? { campaign, min_amount: least, max_amount: most } : null } : {}
    if (p) save.mutate({ name: name.trim() || null, price: amount, min_price: floor, ...card })
    else make.mutate({ source_id: id.trim(), name: name.trim(), price: amount, min_price: floor, ...card })
  }
  return (
    <Modal opened onClose={close} centered title={p ? t.g.changeProduct : t.g.addProduct} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        {!p && <TextInput ref={idField} label={t.g.inShop} value={id} error={taken} onChange={(e) => { setId(e.currentTarget.value); if (taken) make.reset() }} maxLength={255} pattern=".*\S.*" required data-autofocus />}
        <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} maxLength={1024} />
        <UnitInput label={t.g.price} value={price} error={wrong.price && f.notMoney(price, t.g.badPrice, t.otherMoney)} inputMode="decimal" onChange={(e) => setPrice(e.currentTarget.value)} unit={f.currency} />
        <UnitInput label={t.g.minPrice} description={t.g.minPriceHelp} value={minPrice} error={wrong.minPrice && f.notMoney(minPrice, t.g.badPrice, t.otherMoney)} inputMode="decimal"
          onChange={(e) => setMinPrice(e.currentTarget.value)} unit={f.currency} />
        {gives && <CardCampaign value={campaign} onChange={setCampaign} />}
        {cardCampaign.error && <Failed error={cardCampaign.error} again={() => void cardCampaign.refetch()} />}
        {gives && campaign && (['least', 'most'] as const).map((bound) => (
          <UnitInput key={bound} label={t.sold[bound]} value={bounds[bound]} error={wrong[bound] && f.notMoney(bounds[bound], t.g.badPrice, t.otherMoney, currency)} inputMode="decimal"
            onChange={(e) => setTyped({ ...typed, [bound]: e.currentTarget.value })} unit={currency} />
        ))}
        {error && <Failed error={error} />}
        <div className="acts end">
          {p && <ActionButton label={t.remove} danger question={t.g.removeProduct(p.name || p.id)} change={products.remove(p.id)} then={() => navigate({ to: '/products', search: { tab: '', q: '', cursor: '' } })} />}
          <Button type="submit" loading={make.isPending || save.isPending || cardCampaign.isLoading}>{t.save}</Button>
        </div>
      </form>
    </Modal>
  )
}

/** Selects the campaign whose gift cards a product sells, if the project has any. */
function CardCampaign({ value, onChange }: { value: string; onChange: (id: string) => void }) {
  const { t } = useText()
  const choices = useChoices(campaigns.choices('GIFT_VOUCHERS'))
  const nameOf = useCampaignName()

  const options = choices.items.map((c) => ({ value: c.id, label: t.sold.cardsOf(c.name) }))
  const hasNone = options.length === 0 && !choices.search && !choices.error
  if (hasNone && !value) return null

  return (
    <Picker label={t.sold.isCard} description={t.sold.isCardHelp} placeholder={t.sold.none} clearable clearButtonProps={{ 'aria-label': t.desk.clear }}
      choices={choices} options={options} labelOf={(id) => t.sold.cardsOf(nameOf(id))} value={value || null} onChange={(id: string | null) => onChange(id ?? '')} />
  )
}
