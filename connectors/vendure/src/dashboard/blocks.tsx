import { Link } from '@tanstack/react-router'
import { Badge, Button, Table, TableBody, TableCell, TableHead, TableHeader, TableRow, useLocalFormat } from '@vendure/dashboard'
import { type ReactNode, useState } from 'react'
import { type OfOrder, useBringAlong, useConnection, useOutbox, useProgress, useRetry, useSales } from './queries'

export function Connection() {
  const { data, error, isFetching, refetch } = useConnection()
  if (!data) return <Absent error={error} />
  return (
    <div className="space-y-3 text-sm">
      <Badge variant={data.ok ? 'success' : 'destructive'}>{data.ok ? 'Connected' : 'Not working'}</Badge>
      {data.project && <p>Project “{data.project.name}” in {data.project.currency}, at {data.url}. Response time: {Math.round(data.millis ?? 0)} ms.</p>}
      {data.findings.map(({ key, level, text }) => <p key={key} className={level === 'error' ? 'text-destructive' : undefined}>{text}</p>)}
      {data.project && data.consoleUrl && <p><Outside href={data.consoleUrl}>Open the Scrip console</Outside></p>}
      <Button variant="outline" disabled={isFetching} onClick={() => void refetch()}>Check again</Button>
    </div>
  )
}

export function Outbox() {
  const [skips, setSkips] = useState([0])
  const skip = skips[skips.length - 1]
  const { data, error } = useOutbox(skip)
  const retry = useRetry()
  if (!data) return <Absent error={error} />
  const next = skip + data.problems.length
  return (
    <div className="space-y-3 text-sm">
      <p>Pending: {data.waiting}. With problems: {data.totalProblems}.</p>
      <Problem text={(error ?? retry.error)?.message} />
      <List heads={['Order', 'State', 'Problem', '']}>
        {data.problems.map((row) => (
          <TableRow key={row.orderCode}>
            <TableCell><OrderLink {...row} /></TableCell>
            <TableCell><Badge variant={row.waiting ? 'secondary' : 'destructive'}>{row.waiting ? 'Pending' : 'Needs attention'}</Badge></TableCell>
            <TableCell className="whitespace-pre-line">{row.problem}</TableCell>
            <TableCell>
              <Button variant="outline" size="sm" disabled={retry.isPending} onClick={() => retry.mutate({ orderCode: row.orderCode })}>{row.waiting ? 'Retry' : 'Retry or dismiss'}</Button>
            </TableCell>
          </TableRow>
        ))}
      </List>
      {skip > 0 && <Button variant="ghost" onClick={() => setSkips(skips.slice(0, -1))}>Back</Button>}
      {next < data.totalProblems && <Button variant="ghost" onClick={() => setSkips([...skips, next])}>More</Button>}
    </div>
  )
}

export function SoldBeyondLimit() {
  const { data, error } = useSales()
  const consoleUrl = useConnection().data?.consoleUrl
  const { formatCurrency } = useLocalFormat()
  if (!data) return <Absent error={error} />
  return (
    <div className="space-y-3 text-sm">
      <p>Open: {data.totalItems}.</p>
      <Problem text={error?.message} />
      <List heads={['Order', 'Code', 'Excess amount', 'Reason']}>
        {data.items.map((sale) => (
          <TableRow key={sale.id}>
            <TableCell><OrderLink {...sale} /></TableCell>
            <TableCell>{sale.code}</TableCell>
            <TableCell>{formatCurrency(sale.amount, sale.currency)}</TableCell>
            <TableCell className="whitespace-normal">{sale.message}</TableCell>
          </TableRow>
        ))}
      </List>
      {data.totalItems > 0 && consoleUrl && <p><Outside href={`${consoleUrl.replace(/\/$/, '')}/sold-beyond-limit`}>Review in the Scrip console</Outside></p>}
    </div>
  )
}

export function BringAlong() {
  const { data, error } = useProgress()
  const start = useBringAlong()
  if (!data) return <Absent error={error} />
  return (
    <div className="space-y-3 text-sm">
      <ul>
        {Object.entries({ Customers: data.customers, Products: data.products, Orders: data.orders }).map(([name, { sent, failed, done }]) => (
          <li key={name}>{name}: {sent} sent{failed > 0 && `, ${failed} failed`}{done && ', done'}</li>
        ))}
      </ul>
      <Problem text={start.error?.message ?? data.problem} />
      {start.isSuccess && !data.done && <p>The import is running in the background. You can leave this page.</p>}
      <Button disabled={start.isPending} onClick={() => start.mutate({})}>{data.done ? 'Import again' : 'Import history'}</Button>
    </div>
  )
}

function List({ heads, children }: { heads: string[]; children: ReactNode[] }) {
  if (children.length === 0) return null
  return (
    <Table>
      <TableHeader><TableRow>{heads.map((head) => <TableHead key={head}>{head}</TableHead>)}</TableRow></TableHeader>
      <TableBody>{children}</TableBody>
    </Table>
  )
}

function OrderLink({ orderId, orderCode }: OfOrder) {
  return orderId ? <Link to="/orders/$id" params={{ id: orderId }} className="underline">{orderCode}</Link> : orderCode
}

function Outside({ href, children }: { href: string; children: ReactNode }) {
  return <a href={href} target="_blank" rel="noreferrer" className="underline">{children}</a>
}

function Absent({ error }: { error: Error | null }) {
  return error ? <Problem text={error.message} /> : <p className="text-sm text-muted-foreground">Loading…</p>
}

function Problem({ text }: { text?: string | null }) {
  return text ? <p role="alert" className="text-sm text-destructive">{text}</p> : null
}
