import { Button, Modal } from '@mantine/core'
import { useBlocker } from '@tanstack/react-router'
import { useText } from '../../text'

const focus = (at: HTMLElement | null) => at?.focus()

/** Heads the check of a change, which can be taken for the word that it is made: takes the focus, and asks who leaves. */
export function Unsaved() {
  const { t } = useText()
  const leaving = useBlocker({ shouldBlockFn: () => true, withResolver: true, enableBeforeUnload: false })
  return (
    <>
      <p className="pad" tabIndex={-1} ref={focus}><b>{t.o.unsaved}</b> {t.o.unsavedHow}</p>
      <Modal opened={leaving.status === 'blocked'} onClose={() => leaving.reset?.()} title={t.o.unsaved} centered closeButtonProps={{ 'aria-label': t.close }}>
        <div className="form">
          <p>{t.o.unsavedLost}</p>
          <div className="acts end">
            <Button variant="default" onClick={() => leaving.proceed?.()}>{t.o.leaveUnsaved}</Button>
            <Button data-autofocus onClick={() => leaving.reset?.()}>{t.o.stay}</Button>
          </div>
        </div>
      </Modal>
    </>
  )
}
