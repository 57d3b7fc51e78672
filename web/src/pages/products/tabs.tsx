import { Tabs } from '@mantine/core'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { PageHead } from '../../parts'
import { useText } from '../../text'
import { ImportLink } from '../jobs/import-link'
import { Collections } from './collections'
import { Products } from './products'
import { Segments } from '../segments/segments'
import '../offers/offers.css'

export function Catalog() {
  const { t } = useText()
  const { tab } = useSearch({ from: '/in/products' })
  const navigate = useNavigate({ from: '/products' })
  return (
    <>
      <PageHead title={t.goods} lead={t.g.lead}>{!['collections', 'segments'].includes(tab) && <ImportLink of="products" />}</PageHead>
      <Tabs value={['collections', 'segments'].includes(tab) ? tab : 'products'} onChange={(next) => void navigate({ search: { tab: next ?? '', q: '', cursor: '' } })} keepMounted={false} className="tabs">
        <Tabs.List aria-label={t.goods}><Tabs.Tab value="products">{t.g.products}</Tabs.Tab><Tabs.Tab value="collections">{t.g.collections}</Tabs.Tab><Tabs.Tab value="segments">{t.g.segments}</Tabs.Tab></Tabs.List>
        <Tabs.Panel value="products"><Products /></Tabs.Panel>
        <Tabs.Panel value="collections"><Collections /></Tabs.Panel>
        <Tabs.Panel value="segments"><Segments /></Tabs.Panel>
      </Tabs>
    </>
  )
}
