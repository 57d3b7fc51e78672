import { Button, Modal } from '@mantine/core'
import { useBlocker } from '@tanstack/react-router'
import { useText } from './text'

type Props = { title?: string; /** Describes the unsaved data. */ children?: string; leave?: string; /** Allows navigation within the same path. */ wholePage?: boolean }

/** Asks for confirmation before navigation or a reload discards unsaved changes. */
export function LeaveGuard({ title, children, leave, wholePage = false }: Props) {
  const { t } = useText()
  const leaving = useBlocker({ shouldBlockFn: ({ current, next }) => !wholePage || current.pathname !== next.pathname, withResolver: true })
  return (
    <Modal opened={leaving.status === 'blocked'} onClose={() => leaving.reset?.()} title={title ?? t.o.unsaved} centered closeButtonProps={{ 'aria-label': t.close }}>
      <div className="form">
        <p>{children ?? t.typedLost}</p>
        <div className="acts end">
          <Button variant="default" onClick={() => leaving.proceed?.()}>{leave ?? t.o.leaveUnsaved}</Button>
          <Button data-autofocus onClick={() => leaving.reset?.()}>{t.o.stay}</Button>
        </div>
      </div>
    </Modal>
  )
}
