import { defineRouteConfig } from '@medusajs/admin-sdk'
import { ReceiptPercent } from '@medusajs/icons'
import { Alert, StatusBadge } from '@medusajs/ui'
import { Link } from 'react-router-dom'
import type { BeyondLimit, Overview } from '../../../lib/views'
import { Action, Row, Section } from '../../components/parts'
import { money, useScrip } from '../../lib/api'

type On = Exclude<Overview, { off: string }>

const link = 'text-ui-fg-interactive'

export default function ScripPage() {
  const { data, error } = useScrip<Overview>('')
  if (error) return <Alert variant="error">{error.message}</Alert>
  if (!data) return <Section title="Connection"><Row>Asking Scrip…</Row></Section>
  if (data.off !== undefined) return <Alert variant="error">The plugin for Scrip is switched off. {data.off}</Alert>
  return (
    <div className="flex flex-col gap-y-3">
      <Connection {...data} />
      <Outbox {...data} />
      <SoldBeyondLimit />
      <History {...data} />
    </div>
  )
}

export const config = defineRouteConfig({ label: 'Scrip', icon: ReceiptPercent })

function Connection({ connection: { ok, url, consoleUrl, millis, project, findings } }: On) {
  return (
    <Section title="Connection" beside={<StatusBadge color={ok ? 'green' : 'red'}>{ok ? 'Connected' : 'Needs attention'}</StatusBadge>}>
      {project && (
        <Row beside={<a className={link} href={consoleUrl} target="_blank" rel="noreferrer">Open the console</a>}>
          {url} answered in {millis} ms. Its project {project.name} counts in {project.currency}.
        </Row>
      )}
      {findings.map(({ key, level, text }) => <div key={key} className="px-6 py-4"><Alert variant={level}>{text}</Alert></div>)}
    </Section>
  )
}

function Outbox({ outbox: { waiting, problems, orders } }: On) {
  return (
    <Section title="Orders" beside={<Action path="/send">Send now</Action>}>
      <Row>
        {waiting === 0 ? 'No order waits for Scrip.' : `Orders that wait for Scrip: ${waiting}. They are sent again by themselves.`}
        {problems > orders.length && ` Of ${problems} with a problem these are the newest.`}
      </Row>
      {orders.map(({ id, number, state, problem }) => (
        <Row key={id} beside={<Action path={`/orders/${id}`}>{state === 'waiting' ? 'Send now' : 'Check again'}</Action>}>
          <Link className={link} to={`/orders/${id}`}>Order {number}</Link>: {problem}
        </Row>
      ))}
    </Section>
  )
}

function SoldBeyondLimit() {
  const { data, error } = useScrip<BeyondLimit>('/sold-beyond-limit')
  return (
    <Section title="Sold beyond the limit">
      {error && <Row>The list cannot be read. {error.message}</Row>}
      {data?.total === 0 && <Row>Nothing. If a customer gets more than a code or a card allows while Scrip is away, it stands here.</Row>}
      {data?.entries.map(({ id, order, code, currency, amount, message, soldAt }) => (
        <Row key={id} beside={<Action path={`/sold-beyond-limit/${id}`}>Done</Action>}>
          Order {order} of {new Date(soldAt).toLocaleDateString()} got {money(amount, currency)} too much from {code}. {message}
        </Row>
      ))}
      {data && data.total > data.entries.length && <Row>The console has all {data.total}.</Row>}
    </Section>
  )
}

function History({ history }: On) {
  const label = !history ? 'Bring along' : history.done ? 'Bring along again' : 'Go on now'
  return (
    <Section title="History" beside={<Action path="/bring-along">{label}</Action>}>
      <Row>Customers, products and the orders of two years. With them a code for the first order knows who has ordered before.</Row>
      {history && ([['Customers', history.customers], ['Products', history.products], ['Orders', history.orders]] as const).map(([name, { sent, failed, done }]) => (
        <Row key={name} beside={<StatusBadge color={done ? 'green' : 'orange'}>{done ? 'Done' : 'Under way'}</StatusBadge>}>
          {name}: {sent} sent{failed > 0 && `, ${failed} of them refused`}
        </Row>
      ))}
      {history?.problem && <div className="px-6 py-4"><Alert variant="warning">{history.problem}</Alert></div>}
    </Section>
  )
}
