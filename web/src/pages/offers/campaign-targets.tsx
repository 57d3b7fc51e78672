import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { Campaign } from '../../api/client'
import { useLookup } from '../../api/lookup'
import * as rules from '../../api/rules'
import type { components } from '../../api/schema'
import { NumberPager } from '../../list'
import { Section } from '../../parts'
import { useText } from '../../text'
import { useTargetName } from '../products/targets'
import { rulesOf } from './terms'

type Discount = components['schemas']['Discount']
type Reference = { object?: string; id?: string; source_id?: string }
type Role = 'discounted' | 'required' | 'excluded'
type Row = { id: string; isCollection: boolean; role: Role }

const pageSize = 10

function inRole(role: Role, targets: Reference[] | null | undefined): Row[] {
  return (targets ?? []).map((target) => ({
    id: target.id ?? target.source_id ?? '',
    isCollection: target.object === 'products_collection',
    role,
  }))
}

function discountRows(discount: Discount | undefined): Row[] {
  return [
    ...inRole('discounted', discount?.applicable_to),
    ...(discount?.bundle ?? []).flatMap((item) => inRole(item.full_price ? 'required' : 'discounted', item.of)),
    ...inRole('required', discount?.buy?.of),
  ]
}

function ruleRows({ applicable_to: targets }: rules.Rule): Row[] {
  return [...inRole('discounted', targets?.included), ...inRole('excluded', targets?.excluded)]
}

/** Names the products and collections in a campaign's discounts and rules. */
export function CampaignTargets({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const nameOf = useTargetName()
  const lookUpRule = useLookup(rules.byId)
  const [page, setPage] = useState(1)

  const discounts = [
    campaign.voucher?.discount,
    ...(campaign.promotion?.tiers ?? []).map((tier) => tier.action?.discount),
  ]
  const assigned = rulesOf(campaign).flatMap((id) => lookUpRule(id).data ?? [])
  const all = [...discounts.flatMap(discountRows), ...assigned.flatMap(ruleRows)]
  const rows = [...new Map(all.map((row) => [`${row.role} ${row.id}`, row]))]
  if (rows.length === 0) return null

  return (
    <Section title={t.lists.targets}>
      <ul className="life">
        {rows.slice((page - 1) * pageSize, page * pageSize).map(([key, { id, isCollection, role }]) => (
          <li key={key}>
            <div className="grow">
              <Link to="/products" search={{ tab: isCollection ? 'collections' : '', q: id, cursor: '' }}>
                {nameOf(id)}
              </Link>
              {isCollection && <span className="sub">{t.lists.collection}</span>}
            </div>
            <span className="dim">{t.lists.roles[role]}</span>
          </li>
        ))}
      </ul>
      <NumberPager page={page} size={pageSize} total={rows.length} go={setPage} />
    </Section>
  )
}
