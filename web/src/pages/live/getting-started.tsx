import { Button } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { chosenProject, root } from '../../api/client'
import { Section } from '../../parts'
import { useImportable, usePermission, useProject } from '../../session'
import { useText } from '../../text'
import { projectKey } from '../../pos/project'
import { NewCode } from '../offers/new-code'

const checkoutGuide = 'https://github.com/scrip-engine/scrip/blob/main/docs/guides/checkout.md'

/** First steps for a project without campaigns, filtered by permission. */
export function GettingStarted() {
  const { t } = useText()
  const may = usePermission()
  const importable = useImportable()
  const project = useProject()
  const {
    setup: text,
    going: { ways },
  } = t

  if (!may('offers', 'change')) return null

  return (
    <ul className="needs ways" aria-label={ways.title}>
      {project?.empty && may('project', 'change') && (
        <Step title={text.settings} help={text.settingsHelp(project.currency, project.time_zone)}>
          <Button variant="default" component={Link} to="/setup">
            {text.toSettings}
          </Button>
        </Step>
      )}
      {importable.includes('products') && (
        <Step title={text.products} help={text.productsHelp}>
          <Button
            renderRoot={(props) => <Link to="/jobs/import" search={{ campaign: '', of: 'products' }} {...props} />}
          >
            {text.toProducts}
          </Button>
        </Step>
      )}
      <Step title={text.prices} help={text.pricesHelp}>
        <Button variant="default" component={Link} to="/promotions/import">
          {text.toPrices}
        </Button>
      </Step>
      <SellingSteps />
      {importable.includes('codes') && (
        <Step title={ways.move} help={ways.moveWhy}>
          <Button
            variant="default"
            renderRoot={(props) => <Link to="/jobs/import" search={{ campaign: '' }} {...props} />}
          >
            {t.j.moveIn}
          </Button>
        </Step>
      )}
      <Step title={ways.code} help={ways.codeWhy}>
        <NewCode />
      </Step>
      <Step title={ways.plan} help={ways.planWhy}>
        <Button
          variant="default"
          renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 1, draft: '', from: '' }} {...props} />}
        >
          {t.o.newCampaign}
        </Button>
      </Step>
    </ul>
  )
}

/** The steps that remain for a project that has campaigns, but no recent sales. */
export function StartSelling() {
  const { ways } = useText().t.going
  if (!usePermission()('offers', 'change')) return null

  return (
    <Section title={ways.title}>
      <ul className="needs ways" aria-label={ways.title}>
        <SellingSteps />
      </ul>
    </Section>
  )
}

function SellingSteps() {
  const { setup: text } = useText().t
  const may = usePermission()

  const sellForThisProject = () => localStorage.setItem(projectKey, chosenProject())

  return (
    <>
      {may('redeem', 'change') && (
        <Step title={text.register} help={text.registerHelp}>
          <Button variant="default" component="a" href={`${root}till/`} onClick={sellForThisProject}>
            {text.toRegister}
          </Button>
        </Step>
      )}
      <Step title={text.checkout} help={text.checkoutHelp}>
        <Button variant="default" component="a" href={checkoutGuide} target="_blank" rel="noreferrer">
          {text.toCheckout}
        </Button>
      </Step>
    </>
  )
}

function Step({ title, help, children }: { title: string; help: string; children: ReactNode }) {
  return (
    <li>
      <div>
        <h2>{title}</h2>
        <p>{help}</p>
      </div>
      {children}
    </li>
  )
}
