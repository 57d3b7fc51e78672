import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as demo from '../../api/demo'
import { ActionButton } from '../../confirm'
import { usePermission, useSession } from '../../session'
import { useText } from '../../text'
import './demo.css'

/** Introduces the sample shop. Other projects show nothing. */
export function DemoBanner() {
  const { t } = useText()
  const may = usePermission()
  const { data } = useQuery(demo.status)
  if (!data?.seeded) return null
  return (
    <section className="demo-banner" aria-label={t.demo.title}>
      <p><b>{t.demo.title}.</b> {t.demo.intro}</p>
      <div className="acts">
        <Button component={Link} to={`/live/${data.campaign_id}`} variant="default">{t.demo.watch}</Button>
        {may('redeem', 'change') && <Button component="a" href="/till/" target="_blank" variant="default">{t.demo.pos}</Button>}
        {may('access', 'change') && data.customer && <ActionButton label={t.demo.portal} change={demo.portalLink(data.customer)} then={(link) => location.assign(link.path)} />}
        <Button component="a" href="/docs" target="_blank" variant="default">{t.demo.docs}</Button>
      </div>
    </section>
  )
}

/** Starts the sample sale, on the live view of its campaign. */
export function DemoSale({ campaign }: { campaign: string }) {
  const { t } = useText()
  const isOwner = useSession().member.role === 'owner'
  const { data } = useQuery(demo.status)
  if (data?.campaign_id !== campaign) return null
  const obstacle = data.disabled_by ? t.demo.disabled : data.running ? t.demo.running : !isOwner && t.demo.ownerOnly
  return (
    <div className="demo-sale">
      {obstacle ? <Button disabled>{t.demo.run}</Button> : <ActionButton loud label={t.demo.run} change={demo.startSale} />}
      <p className="dim" role="status">{obstacle || t.demo.runHelp}</p>
    </div>
  )
}
