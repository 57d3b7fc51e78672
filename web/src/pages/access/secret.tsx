import { Button, CopyButton, Modal, TextInput } from '@mantine/core'
import { Note } from '../../parts'
import { useText } from '../../text'

/** Shows a one-time secret. Only its own button closes the dialog. */
export function SecretBox({ id, secret, close }: { id: string | undefined; secret: string | undefined; close: () => void }) {
  const { t } = useText()
  return (
    <Modal opened={!!secret} onClose={close} title={t.keyShown} centered closeOnClickOutside={false} closeOnEscape={false} closeButtonProps={{ 'aria-label': t.close }}>
      <div className="form">
        <Note tone="warn">{t.keyShownHelp}</Note>
        <Copied label={t.keyId} value={id ?? ''} />
        <Copied label={t.keySecret} value={secret ?? ''} />
      </div>
    </Modal>
  )
}

function Copied({ label, value }: { label: string; value: string }) {
  const { t } = useText()
  return (
    <div className="copied">
      <TextInput label={label} value={value} readOnly onFocus={(e) => e.currentTarget.select()} classNames={{ input: 'mono' }} />
      <CopyButton value={value}>{({ copied, copy }) => <Button variant="default" onClick={copy} aria-label={`${t.copy}: ${label}`}>{copied ? t.copied : t.copy}</Button>}</CopyButton>
    </div>
  )
}
