import { Button, Loader, TextInput } from '@mantine/core'
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useState, type ReactNode } from 'react'
import { RequestError } from '../../api/client'
import * as plans from '../../api/promotion-plans'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { useText } from '../../text'
import { DropZone } from '../jobs/drop-zone'
import { FileMapping, PlacesQuestion } from './plan-mapping'
import { PlanPreview } from './plan-preview'
import { PlanErrors } from './plan-problems'
import { PlanTemplate } from './plan-template'
import '../jobs/jobs.css'

const example = `id,name,type,value,quantity,products,start_date,expiration_date
P-101,Tea week,percent_off,20,,TEA|MINT,2030-01-07,2030-01-13
P-102,Mug price,unit_price,6.00,,MUG,2030-01-07,2030-01-13
P-103,Three for 10,bundle_price,10.00,3,BISCUIT,2030-01-07,2030-01-13
`

/** Imports a promotion plan: upload, preview, and apply or request approval. */
export function PlanImport() {
  const { promotionPlan: text } = useText().t
  const [chosen, setChosen] = useState<plans.PlanFile>()
  if (chosen) return <Review chosen={chosen} onChange={setChosen} />

  return (
    <>
      <Head lead={text.lead} />
      <DropZone help={text.dropHelp} onFile={(file) => setChosen(file && { id: crypto.randomUUID(), file, map: [] })} />
      <div className="plan">
        <PlanTemplate />
        <Section title={text.example}>
          <pre className="mono" tabIndex={0} role="region" aria-label={text.example}>
            {example}
          </pre>
          <p className="dim">{text.exampleHelp}</p>
        </Section>
      </div>
    </>
  )
}

function Head(props: { lead: string; children?: ReactNode }) {
  const { t } = useText()

  return <PageHead crumb={<Link to="/promotions">{t.promotions}</Link>} title={t.promotionPlan.import} {...props} />
}

function Review({
  chosen,
  onChange,
}: {
  chosen: plans.PlanFile
  onChange: (file: plans.PlanFile | undefined) => void
}) {
  const { t } = useText()
  const text = t.promotionPlan
  const navigate = useNavigate()
  const [name, setName] = useState('')

  const preview = useQuery({ ...plans.previewFile(chosen, useFormat().zone), placeholderData: keepPreviousData })
  const apply = useMutation({
    ...plans.applyFile,
    onSuccess: (id) => navigate({ to: '/promotions/plans/$id', params: { id } }),
  })

  const { plan, key = '' } = preview.data ?? {}
  const map = preview.data && !preview.isPlaceholderData ? preview.data.map : chosen.map
  const selection = plan?.selection
  const isStale = apply.error instanceof RequestError && apply.error.answer?.key === 'outdated_copy'

  const refresh = () => {
    apply.reset()
    void preview.refetch()
  }

  // An approval request repeats the rejected call, which had the previous name.
  const rename = (next: string) => {
    if (apply.isError && !isStale) apply.reset()
    setName(next)
  }

  const remap = (entries: string[]) => {
    apply.reset()
    onChange({ ...chosen, map: entries })
  }

  return (
    <>
      <Head lead={`${chosen.file.name}. ${t.j.nothingYet}`}>
        <Button variant="default" onClick={() => onChange(undefined)}>
          {t.j.otherFile}
        </Button>
        {selection && plans.changeCount(plan) > 0 && (
          <Button
            disabled={preview.isFetching || isStale}
            loading={apply.isPending}
            onClick={() => apply.mutate({ ...chosen, map, name, selection, key })}
          >
            {text.apply}
          </Button>
        )}
      </Head>
      {isStale && (
        <Note tone="warn" action={<Button onClick={refresh}>{text.refresh}</Button>}>
          {text.stale}
        </Note>
      )}
      {apply.error && !isStale && <Failed error={apply.error} />}
      {selection && plan.needs_approval && apply.isIdle && <Note>{text.needsApproval}</Note>}
      {preview.error && <Failed error={preview.error} again={refresh} />}
      {preview.isPending && (
        <p className="reading" role="status">
          <Loader size="sm" /> {t.j.reading(chosen.file.name)}
        </p>
      )}
      {plan && (
        <div className="plan" aria-busy={preview.isFetching}>
          {selection && (
            <div className="plan-options">
              <TextInput
                label={text.name}
                placeholder={chosen.file.name}
                value={name}
                maxLength={100}
                onChange={(e) => rename(e.currentTarget.value)}
              />
              <PlacesQuestion plan={plan} map={map} busy={preview.isFetching} onMap={remap} />
            </div>
          )}
          <FileMapping plan={plan} map={map} busy={preview.isFetching} onMap={remap} />
          {selection ? (
            <PlanPreview key={key} plan={plan} />
          ) : (
            <PlanErrors key={key} errors={plan.errors} fileName={chosen.file.name} />
          )}
        </div>
      )}
    </>
  )
}
