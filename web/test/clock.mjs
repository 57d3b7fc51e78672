// The server under test runs on a shifted clock (test/system_console_test.go). Tests and pages
// follow it, so that no result depends on the real date or hour.
const offsetMillis = Number(process.env.CLOCK_OFFSET_MILLIS ?? 0)

/** Returns the server's time. Use it instead of Date.now(), except to measure a duration. */
export const serverNow = () => Date.now() + offsetMillis

/** Shifts Date in every page of a context. Playwright's own clock would also replace the timers. */
export function followServerClock(context) {
  return context.addInitScript((offset) => {
    const realNow = Date.now
    Date.now = () => realNow() + offset

    globalThis.Date = new Proxy(Date, {
      construct: (target, args, subclass) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], subclass),
    })
  }, offsetMillis)
}
