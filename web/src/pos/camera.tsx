import { useEffect, useRef, useState } from 'react'
import { useText } from './text'

type Detector = { detect: (source: HTMLVideoElement) => Promise<{ rawValue: string }[]> }
type Detectors = { new (options?: { formats: string[] }): Detector; getSupportedFormats: () => Promise<readonly string[]> }
const wanted = ['qr_code', 'code_128', 'code_39', 'ean_13', 'ean_8', 'data_matrix', 'pdf417', 'aztec', 'itf', 'codabar', 'upc_a']
const pollInterval = 120

/** Uses the browser's BarcodeDetector, falling back to a QR-only decoder. */
async function reader(): Promise<{ detector: Detector; all: boolean }> {
  const own = (globalThis as { BarcodeDetector?: Detectors }).BarcodeDetector
  const formats = own ? (await own.getSupportedFormats()).filter((f) => wanted.includes(f)) : []
  if (own && formats.length > 0) return { detector: new own({ formats }), all: formats.includes('code_128') }
  const { BarcodeDetector } = await import('qr/decode.js')
  return { detector: new BarcodeDetector({ formats: ['qr_code'] }), all: false }
}

export function Camera({ onScan, onClose }: { onScan: (text: string) => void; onClose: () => void }) {
  const { t } = useText()
  const video = useRef<HTMLVideoElement>(null)
  const [fails, setFails] = useState(false)
  const [all, setAll] = useState(true)
  const found = useRef(onScan)
  found.current = onScan
  useEffect(() => {
    let stream: MediaStream | undefined
    let closed = false
    const open = async () => {
      const { detector, all } = await reader()
      stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 } } })
      const screen = video.current
      if (closed || !screen) return stop()
      setAll(all)
      screen.srcObject = stream
      await screen.play()
      while (!closed) {
        const [code] = await detector.detect(screen)
        if (closed) return
        if (code?.rawValue) {
          navigator.vibrate?.(60)
          return found.current(code.rawValue)
        }
        await new Promise((next) => setTimeout(next, pollInterval))
      }
    }
    const stop = () => stream?.getTracks().forEach((track) => track.stop())
    open().catch(() => {
      if (!closed) setFails(true)
    })
    return () => {
      closed = true
      stop()
    }
  }, [])
  return (
    <div className="camera">
      {fails ? <p role="alert">{t.cameraNone}</p> : <video ref={video} muted playsInline aria-label={t.cameraHint} />}
      <p>{fails ? '' : all ? t.cameraHint : t.cameraQR}</p>
      <button type="button" className="big plain" onClick={onClose}>{t.cameraClose}</button>
    </div>
  )
}
