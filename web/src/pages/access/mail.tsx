import { Button, Modal, Textarea, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { RequestError, type Mail as OneMail, type MailText } from '../../api/client'
import * as mails from '../../api/mails'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'

export function Mail() {
  const { t } = useText()
  const may = usePermission()
  return (
    <>
      <PageHead title={t.mail} lead={t.mailLead} />
      {may('access') && <Queue />}
      <Texts />
    </>
  )
}

/** Queued and failed emails. In demo mode, the emails that would have been sent. */
function Queue() {
  const { t } = useText()
  const list = useQuery(mails.queue)
  const shown = list.data?.data.some((m) => m.state === 'shown')
  return (
    <Section title={shown ? t.mailsShown : t.mailQueue}>
      {shown && <Note>{t.mailDemo}</Note>}
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 && <p className="dim pad">{t.noMails}</p>}
      <ul className="life">{list.data?.data.map((m) => <Row key={m.id} mail={m} />)}</ul>
    </Section>
  )
}

function Row({ mail }: { mail: OneMail }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const serverMessage = useServerMessage()
  const waits = mail.state === 'waiting'
  return (
    <li>
      <div className="grow">
        <b>{mail.subject || t.mailKinds[mail.template] || mail.template}</b>
        <span className="sub">{mail.to} · {f.time(mail.created_at)}</span>
        {mail.text && <p className="letter"><MailPreview text={mail.text} /></p>}
        {mail.state !== 'shown' && <span className="sub">{waits ? t.triedAgain(f.time(mail.next_at)) : t.mailGivenUp} · {mail.tries} {t.tries(mail.tries)}</span>}
        {mail.error && <span className="sub">{serverMessage(mail.error)}</span>}
      </div>
      {may('access', 'change') && <ActionButton label={waits ? t.doNotSend : t.forgetMail} question={waits ? t.doNotSendSure(mail.to) : undefined} change={mails.remove(mail.id)} />}
    </li>
  )
}

/** An email body with clickable links. */
function MailPreview({ text }: { text: string }) {
  return text.split(/(https?:\/\/\S+)/).map((part, i) => (i % 2 ? <a key={i} href={part} target="_blank" rel="noreferrer">{part}</a> : part))
}

function Texts() {
  const { t, locale } = useText()
  const may = usePermission()
  const [edited, setEdited] = useState<MailText>()
  const list = useQuery(mails.texts)
  const language = new Intl.DisplayNames(locale, { type: 'language' })
  const first = list.data?.data.filter((m, i, all) => all.findIndex((o) => o.template === m.template) === i)
  return (
    <Section title={t.mailTexts}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {first?.map((kind) => (
        <div key={kind.template}>
          <h3>{t.mailKinds[kind.template] ?? kind.template}</h3>
          <ul className="life">
            {list.data?.data.filter((m) => m.template === kind.template).map((m) => (
              <li key={m.id}>
                <span className="grow">{language.of(m.language)}<span className="sub">{m.subject}{m.own && ` · ${t.ownWords}`}</span></span>
                {may('project', 'change') && (
                  <div className="acts end">
                    <Button variant="default" onClick={() => setEdited(m)}>{t.change}</Button>
                    {m.own && <ActionButton label={t.backToOurs} question={t.backToOursSure} change={mails.reset(m.id)} />}
                  </div>
                )}
              </li>
            ))}
          </ul>
          {may('project', 'change') && <Button variant="subtle" onClick={() => setEdited({ ...kind, id: '', language: '' })}>{t.addLanguage}</Button>}
        </div>
      ))}
      {edited && <TemplateEditor key={edited.id || edited.template} text={edited} close={() => setEdited(undefined)} />}
    </Section>
  )
}

/** Lowercases variables, because the server would send {Name} literally. */
const withSmallFields = (text: string) => text.replace(/\{ *([a-z_]+) *\}/gi, (_, name: string) => `{${name.toLowerCase()}}`)

/** Canonicalizes a language tag. */
function tagOf(text: string) {
  const [, language, script, region] = /^([a-z]{2,3})(?:[-_]([a-z]{4}))?(?:[-_]([a-z]{2}|\d{3}))?$/i.exec(text.trim()) ?? []
  return language && new Intl.Locale(language, { ...(script && { script }), ...(region && { region }) }).toString()
}

/** Edits a template. One without a language is a copy for a new translation. */
function TemplateEditor({ text, close }: { text: MailText; close: () => void }) {
  const { t } = useText()
  const serverMessage = useServerMessage()
  const [noTag, setNoTag] = useState(false)
  const [tag, setTag] = useState(text.language)
  const [subject, setSubject] = useState(text.subject)
  const [body, setBody] = useState(text.body)
  const save = useMutation({ ...mails.write, onSuccess: close })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const language = text.language || tagOf(tag)
    setNoTag(!language)
    if (language) save.mutate({ id: `${text.template}.${language}`, subject: withSmallFields(subject), body: withSmallFields(body) })
  }
  const [, part, reason] = (save.error instanceof RequestError && /^(subject|body) (.*)/s.exec(save.error.message)) || []
  return (
    <Modal opened onClose={close} size="lg" title={t.mailKinds[text.template] ?? text.template} centered closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form wide" onSubmit={submit}>
        {text.id === '' && <TextInput label={t.languageTag} value={tag} onChange={(e) => setTag(e.currentTarget.value)} error={noTag && t.noLanguageTag} required data-autofocus />}
        <TextInput label={t.subject} value={subject} onChange={(e) => setSubject(e.currentTarget.value)} error={part === 'subject' && t.wrongSubject(serverMessage(reason ?? ''))} maxLength={200} required />
        <Textarea label={t.mailBody} description={t.mailFields(text.fields.map((name) => `{${name}}`).join(', '))} value={body} onChange={(e) => setBody(e.currentTarget.value)} error={part === 'body' && t.wrongBody(serverMessage(reason ?? ''))} autosize minRows={10} maxRows={20} required />
        {save.error && !part && <Failed error={save.error} />}
        <Button type="submit" loading={save.isPending}>{t.save}</Button>
      </form>
    </Modal>
  )
}
