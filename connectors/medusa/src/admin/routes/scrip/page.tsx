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
  if (!data) return <Section title="Connection"><Row>Checking the connection…</Row></Section>
  if (data.off !== undefined) return <Alert variant="error">The Scrip plugin is disabled. {data.off}</Alert>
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
          {url} responded in {millis} ms. Project: {project.name} ({project.currency}).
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
        {waiting === 0 ? 'No pending orders.' : `Orders pending: ${waiting}. They are retried automatically.`}
        {problems > orders.length && ` Showing the most recent of ${problems} orders with problems.`}
      </Row>
      {orders.map(({ id, number, state, problem }) => (
        <Row key={id} beside={<Action path={`/orders/${id}`}>{state === 'waiting' ? 'Send now' : 'Retry or dismiss'}</Action>}>
          <Link className={link} to={`/orders/${id}`}>Order {number}</Link>: {problem}
        </Row>
      ))}
    </Section>
  )
}

function SoldBeyondLimit() {
  const { data, error } = useScrip<BeyondLimit>('/sold-beyond-limit')
  return (
    <Section title="Over-limit sales">
      {error && <Row>Could not load the list. {error.message}</Row>}
      {data?.total === 0 && <Row>No entries. Orders that receive more than a code or gift card allows are listed here.</Row>}
      {data?.entries.map(({ id, order, code, currency, amount, message, soldAt }) => (
        <Row key={id} beside={<Action path={`/sold-beyond-limit/${id}`}>Done</Action>}>
          Order {order} ({new Date(soldAt).toLocaleDateString()}) exceeded the limit of {code} by {money(amount, currency)}. {message}
        </Row>
      ))}
      {data && data.total > data.entries.length && <Row>See all {data.total} entries in the Scrip console.</Row>}
    </Section>
  )
}

function History({ history }: On) {
  const label = !history ? 'Import history' : history.done ? 'Import again' : 'Resume'
  return (
    <Section title="History" beside={<Action path="/bring-along">{label}</Action>}>
      <Row>Import customers, products and two years of orders so that first-order rules recognize existing customers.</Row>
      {history && ([['Customers', history.customers], ['Products', history.products], ['Orders', history.orders]] as const).map(([name, { sent, failed, done }]) => (
        <Row key={name} beside={<StatusBadge color={done ? 'green' : 'orange'}>{done ? 'Done' : 'In progress'}</StatusBadge>}>
          {name}: {sent} sent{failed > 0 && `, ${failed} rejected`}
        </Row>
      ))}
      {history?.problem && <div className="px-6 py-4"><Alert variant="warning">{history.problem}</Alert></div>}
    </Section>
  )
}
