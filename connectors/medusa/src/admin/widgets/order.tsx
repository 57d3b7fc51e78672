import { defineWidgetConfig } from '@medusajs/admin-sdk'
import { StatusBadge } from '@medusajs/ui'
import type { OrderView } from '../../lib/views'
import { Action, Row, Section } from '../components/parts'
import { money, useScrip } from '../lib/api'

const states = {
  unknown: ['grey', 'Not sent'],
  waiting: ['orange', 'Waiting'],
  settled: ['green', 'Up to date'],
  attention: ['red', 'Needs attention'],
} as const

export default function OrderWidget({ data: order }: { data: { id: string } }) {
  const path = `/orders/${order.id}`
  const { data, error } = useScrip<OrderView>(path)
  if (!data) return error && <Section title="Scrip"><Row>{error.message}</Row></Section>
  const [color, label] = states[data.state]
  return (
    <Section title="Scrip" beside={<StatusBadge color={color}>{label}</StatusBadge>}>
      {data.codes.map(({ code, promotion, amount, redeemed }) => (
        <Row key={code} beside={money(amount, data.currency)}>{promotion?.name ?? code}{!redeemed && ', beyond its limit'}</Row>
      ))}
      {data.cards.map(({ id, last4, charged }) => <Row key={id} beside={money(charged, data.currency)}>Gift card …{last4}</Row>)}
      {data.problem && <Row beside={<Action path={path}>Retry or dismiss</Action>}>{data.problem}</Row>}
    </Section>
  )
}

export const config = defineWidgetConfig({ zone: 'order.details.side.after' })
